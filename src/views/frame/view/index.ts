export { keepTyping } from "./keep-typing.ts";
export { connectToHost } from "./page-host.ts";
export { termClass } from "./term-class.ts";
