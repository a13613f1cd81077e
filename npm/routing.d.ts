// The entry `kaas-orrery/routing`. It needs no init().
export type { BrokerSet, Route } from "./types.js";
export {
  coordinatorFor,
  coordinatorsFor,
  fnv1a32,
  javaHashCode,
  OrreryError,
  Placement,
  partitionFor,
} from "./types.js";
