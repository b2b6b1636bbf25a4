import { blankCommentsAndStrings, findClosingBracket } from "../lab/go-source.ts";

/** Whether a package has a lock or a channel outside its nodes, as some loggers do. */
export function sharesLocks(text: string): boolean {
  const code = `${blankCommentsAndStrings(text)}\n`;
  return [...code.matchAll(/^var (\(?)/gm)].some(({ 1: bracket, index }) => {
    const end =
      bracket === "" ? code.indexOf("\n", index) : findClosingBracket(code, index + "var ".length);
    return /\bsync\.|\bchan\b/.test(code.slice(index, end));
  });
}
