/** A node's name stands at most so many words before its port. */
const maxWords = 8;

/**
 * The names in a list of nodes, as in `alice localhost 7001` and `{"name": "alice", "port": 7001}`: the nearest
 * word before the port that differs for each node. In code, only a text in quotes or a key can be a name.
 */
export function findNamesBeforePorts(
  ports: readonly number[],
  text: string,
  isCode: boolean,
): readonly string[] | undefined {
  const offsets = [text.indexOf(`${ports.at(-1)}`)];
  for (const port of ports.slice(0, -1).toReversed()) {
    offsets.unshift(text.lastIndexOf(`${port}`, offsets[0]));
  }
  if (offsets.includes(-1)) return undefined;
  const rows = offsets.map((offset, node) => {
    const before = text.slice(Math.max(offsets[node - 1] ?? 0, offset - 200), offset);
    return [...before.matchAll(/([\w.-]{1,200})(["':]?)/g)].toReversed();
  });
  for (let back = 0; back < maxWords; back++) {
    const names = rows.flatMap((row) => {
      const [, word = "", sign] = row[back] ?? [];
      const isName = /^(?:[A-Za-z][\w-]{0,39}|\d{1,3})$/.test(word) && (!isCode || sign !== "");
      return isName ? [word] : [];
    });
    if (new Set(names).size === ports.length) return names;
  }
  return undefined;
}
