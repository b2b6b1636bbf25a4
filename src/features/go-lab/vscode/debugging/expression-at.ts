/**
 * The name at a position in a line of Go, with what leads to it and with its index: `rf.log[i].Term` for `Term`,
 * and `rf.nextIndex[peer]` for `nextIndex`. Empty if there is no name.
 */
export function expressionAt(line: string, character: number): string {
  let [from, to] = [character, character];
  while (isOfName(line[to])) to++;
  while (isOfName(line[from - 1])) from--;
  if (from === to) return "";
  while (line[from - 1] === ".") {
    from--;
    while (line[from - 1] === "]") from = partnerOf(line, from - 1, -1) ?? 0;
    while (isOfName(line[from - 1])) from--;
  }
  const end = line[to] === "[" ? partnerOf(line, to, 1) : undefined;
  // A part of a slice, as in `rf.log[:index]`, stands for the whole slice.
  const hasIndex = end !== undefined && !line.slice(to, end).includes(":");
  return line.slice(from, hasIndex ? end + 1 : to);
}

function isOfName(character = ""): boolean {
  const isLetter = character.toLowerCase() !== character.toUpperCase();
  return isLetter || character === "_" || (character >= "0" && character <= "9");
}

/** The position of the bracket that belongs to the one at `start`. */
function partnerOf(line: string, start: number, direction: 1 | -1): number | undefined {
  let depth = 0;
  for (let at = start; at >= 0 && at < line.length; at += direction) {
    if (line[at] === "[") depth++;
    if (line[at] === "]") depth--;
    if (depth === 0) return at;
  }
  return undefined;
}
