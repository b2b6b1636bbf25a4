import { Dirent } from "node:fs";
import type { TestContext } from "node:test";

/** For the rest of the test, a listing calls everything a link, as it does in OneDrive on Windows. */
export function imitateOneDrive(t: TestContext): void {
  t.mock.method(Dirent.prototype, "isSymbolicLink", () => true);
  t.mock.method(Dirent.prototype, "isFile", () => false);
  t.mock.method(Dirent.prototype, "isDirectory", () => false);
}
