/** Entry of the bundle for a student's own Raft; loaded with the first Go file of a lab, or on use. */
export { Recordings } from "./recordings.ts";
