export { quotedStartOf, jsonObjectOf, tooDeepText, type JsonObject } from "./json-object.ts";
export { PendingClientRequests } from "./pending-client-requests.ts";
