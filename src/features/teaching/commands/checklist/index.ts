// What the hosts of the list share. It has an index of its own, so that the web page loads it with the lab.
export { clusterSituation } from "./cluster-situation.ts";
export { clusterCommandOf, isClusterAction } from "./cluster-command.ts";
