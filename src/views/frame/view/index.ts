export { connectToHost } from "./page-host.ts";
