/** A full stop ends the sentence only if a space follows. The one in §5.3 does not. */
export function firstSentence(text: string): string {
  const end = /[.?!](?=\s|$)/.exec(text);
  return end === null ? text : text.slice(0, end.index + 1);
}
