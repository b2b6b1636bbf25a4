export type { MessageGuess } from "./guesses.ts";
export { MessageReader } from "./message-reader.ts";
export type { MessageReaderContext, RoutedMessage } from "./routed-message.ts";
export { fieldsOfMessage } from "./message-fields.ts";
