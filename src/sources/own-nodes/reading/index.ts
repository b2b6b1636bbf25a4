export type { MessageGuess } from "./guesses.ts";
export { MessageReader } from "./message-reader.ts";
export type { ReadingContext, SeenMessage } from "./seen.ts";
