// The language server imports this file, so that its bundle has no sockets and no running nodes.

export { FolderWals, type NodeWal } from "./folder-wals.ts";
