import { endOfBraces } from "./placeholders.ts";

/**
 * Cuts a command at its spaces. Quotes and braces keep a word together. A backslash is a letter like any
 * other, because paths on Windows have it. Undefined if a quote or a brace is not closed.
 */
export function splitCommandLine(command: string): readonly string[] | undefined {
  const words: string[] = [];
  let word: string | undefined;
  for (let at = 0; at < command.length;) {
    const letter = command.charAt(at);
    let end: number | undefined = at + 1;
    if (/\s/.test(letter)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else if (letter === '"' || letter === "'") {
      end = command.indexOf(letter, at + 1) + 1;
      if (end === 0) return undefined;
      word = (word ?? "") + command.slice(at + 1, end - 1);
    } else {
      if (letter === "{") end = endOfBraces(command, at);
      if (end === undefined) return undefined;
      word = (word ?? "") + command.slice(at, end);
    }
    at = end;
  }
  return word === undefined ? words : [...words, word];
}

/** A command as one line for a person. `splitCommandLine` reads it back, unless a word has both quotes. */
export function formatCommandLine(words: readonly string[]): string {
  const quoted = (word: string) => (word.includes("'") ? `"${word}"` : `'${word}'`);
  return words
    .map((word) => (splitCommandLine(word)?.[0] === word ? word : quoted(word)))
    .join(" ");
}

/** Why these words would need a shell, as a sentence. */
export function findShellSyntaxMistake(words: readonly string[]): string | undefined {
  const [program = ""] = words;
  if (program === "cd") return `The command does not run in a shell. Use "folder" in place of cd.`;
  if (/^\w+=/.test(program))
    return `The command does not run in a shell. Put ${program} into "environment".`;
  const operator = words.find((word) => /^(?:&&?|\|\|?|<|[12]?>>?|2>&1)$/.test(word));
  return operator === undefined
    ? undefined
    : `The command does not run in a shell, so ${operator} does not work. Name one program and its arguments.`;
}
