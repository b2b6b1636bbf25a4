import { readFile } from "node:fs/promises";

/**
 * The WebAssembly of tree-sitter, and of its grammar for Go.
 *
 * A bundle has no packages beside it. There, `build.ts` replaces this module by one that holds the bytes.
 */
export async function loadParserWasm(): Promise<{ runtime: Uint8Array; grammar: Uint8Array }> {
  return {
    runtime: await bytesOf("web-tree-sitter/web-tree-sitter.wasm"),
    grammar: await bytesOf("tree-sitter-go/tree-sitter-go.wasm"),
  };
}

function bytesOf(name: string): Promise<Uint8Array> {
  return readFile(new URL(import.meta.resolve(name)));
}
