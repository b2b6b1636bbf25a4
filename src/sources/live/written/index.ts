// The language server imports this file, so that its bundle has no sockets and no running nodes.

export { originalTextFromWal } from "./written-text.ts";
