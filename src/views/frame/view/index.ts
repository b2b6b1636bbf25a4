export { isolateTextBoxKeys } from "./isolate-text-box-keys.ts";
export { connectToHost } from "./page-host.ts";
export { termClass } from "./term-class.ts";
