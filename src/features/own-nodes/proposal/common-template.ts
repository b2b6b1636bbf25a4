/**
 * One text for all nodes, from the text of each: `node1.py`, `node2.py` and `node3.py` give `node{number}.py`.
 * Undefined if they differ in more than the digit of their node.
 */
export function inferCommonTemplate(texts: readonly string[]): string | undefined {
  const [first = "", second = first] = texts;
  const letters = first.split("");
  const formWith = (digit: string) =>
    letters.map((letter, at) => (letter === second[at] ? letter : digit)).join("");
  const fits = (from: number) => texts.every((text, node) => text === formWith(`${from + node}`));
  if (fits(1)) return formWith("{number}");
  return fits(0) ? formWith("{index}") : undefined;
}
