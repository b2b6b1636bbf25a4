export { keepUndo } from "./keep-undo.ts";
export { connectToHost } from "./page-host.ts";
export { termClass } from "./term-class.ts";
