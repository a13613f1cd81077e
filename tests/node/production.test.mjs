// The gate in a cluster that is in use: other teams' routine, dangerous settings, and outages that are not the step's.
import { testCases } from "./support/cases.mjs";

testCases("production");
