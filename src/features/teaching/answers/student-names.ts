import type { QuestionKind } from "../questions/index.ts";

/**
 * The seed of a student's question. Stored answers are marked later, so neither this function nor `nameKey`
 * may ever change.
 */
export function questionSeed(name: string, kind: QuestionKind, number: number): number {
  // FNV-1a, and then the last step of MurmurHash3, so that neighbouring numbers get unrelated seeds.
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(`${nameKey(name)}\n${kind}\n${number}`)) {
    hash = Math.imul(hash ^ byte, 0x01000193);
  }
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 1;
}

/** Equal for names that differ only in case, spacing, punctuation, the encoding of accents or the order of words. */
export function nameKey(name: string): string {
  return wordsOfName(name).toSorted().join(" ");
}

/** Chinese, Japanese and Korean names are written with or without spaces. There each character is a word. */
export function wordsOfName(name: string): readonly string[] {
  return name
    .replace(/\p{Cf}/gu, "")
    .normalize("NFKC")
    // By way of the capitals, ß becomes ss, and the four Turkish forms of i become one.
    .toLowerCase()
    .toUpperCase()
    .toLowerCase()
    .replaceAll("i\u0307", "i")
    .normalize("NFC")
    .replace(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/gu, " $& ")
    .split(/[^\p{L}\p{M}\p{N}]/u)
    .filter((word) => word !== "");
}

/**
 * Whether a name seems to have lost letters in another encoding: `J?rg`, the same with U+FFFD, or `JÃ¶rg`. Such a
 * name makes other questions than those that the student has answered.
 */
export function isGarbledName(name: string): boolean {
  return /[?\ufffd]|Ã[^ -~]|[ÄÅ][^\p{L}\p{M} -~]/u.test(name);
}

/** A name on one line, with single spaces. */
export function normalizeName(name: string): string {
  return name.split(/\s/).filter(Boolean).join(" ");
}
