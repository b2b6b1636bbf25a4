/** Entry of the bundle that is loaded when the view of the accounts is first opened. */
export { decodeFollowRequest } from "../../../views/node-output/index.ts";
export { FollowPump, FollowSession } from "../../../views/presenter/index.ts";
