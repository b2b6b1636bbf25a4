export { isolateTextBoxKeys } from "./isolate-text-box-keys.ts";
export { connectToHost } from "./page-host.ts";
export { setTermColours, termColour, termColourStyle } from "./term-colour.ts";
