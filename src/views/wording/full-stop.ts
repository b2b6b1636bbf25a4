/** Adds a full stop to a text that ends without one. */
export function withFullStop(text: string): string {
  return /[.!?…]$/.test(text) ? text : `${text}.`;
}

/** Also begins it with a capital. A name such as commitIndex or raft.go keeps its spelling. */
export function asSentence(text: string): string {
  return withFullStop(text.replace(/^[a-z](?=[a-z]*[ ,])/, (letter) => letter.toUpperCase()));
}
