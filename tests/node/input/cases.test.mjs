import { testCases } from "../../support/node/cases.mjs";

testCases("node/input");
