/** Entry of the bundle that marks a class and shows the marks; loaded on use. */
export { markClass } from "./mark-class.ts";
