import { type BrokerSet, coordinatorFor, coordinatorsFor, partitionFor, type Route } from "kaas-orrery/routing";

const set: BrokerSet = { brokers: ["kaas-0"], alive: ["kaas-0"] };
coordinatorFor("orders", set) satisfies Route;
coordinatorsFor(["orders"], set) satisfies Uint32Array;
partitionFor("orders") satisfies number;
