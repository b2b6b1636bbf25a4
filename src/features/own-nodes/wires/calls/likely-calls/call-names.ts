/** What the name of a call says. A `general` one, such as `ServeClient` or `/kv`, may write or read. */
export type CallPurpose = "write" | "read" | "general" | "unknown" | "forbidden";

const words = (text: string) => text.split(" ");

/** A name that has one of these anywhere is never called: Raft's own calls, and those that destroy or manage. */
const forbiddenParts = words(
  "vote elect heartbeat appendentr snapshot install " +
    "shutdown crash suspend resume restart reboot kill pause sleep terminate destroy delete remove " +
    "clear reset flush purge wipe erase truncate compact restore recover revive " +
    "member peer node cluster join leave config admin debug partition connect isolate " +
    "leader follower candidate promote demote transfer timeout timer register simulat inject " +
    "addserver persist dump upload download stepdown resign chaos freeze reload",
);

/** A name with one of these may be Raft's own or a client's. Only its handler can show which. */
const ambiguousParts = words("replicat commit apply forward internal");

/** These are too short to be looked for inside other words. */
const forbiddenWords = words(
  "del rm pop drop stop start exit quit halt die down fail fault heal block sync term role " +
    "status health ping init server servers file disk local stale delay shell undo redo toggle",
);

const writing =
  /^(?:set|put|write|insert|update|upsert|add|save)(?:val|value|key|keyval|keyvalue|kv|data|entry|log)?$/;
const reading =
  /^(?:get|read|query|fetch|lookup|retrieve)(?:val|value|key|keyval|keyvalue|kv|data|entry|log)?$/;

const generalWords = words(
  "client serveclient kv kvs kvstore key keys value values store data db command commands cmd " +
    "submit propose execute exec operation op request entry entries log message messages send",
);

/** The purpose of a method such as `SetVal`, or of a path such as `/api/get/{key}`. */
export function purposeOf(name: string): CallPurpose {
  const parts = nameParts(name);
  const whole = parts.join("");
  const has = (list: readonly string[]) => parts.some((part) => list.includes(part));
  // `/append` and `LogRequest` are common names of AppendEntries.
  const mayBeAppend = !has(["client"]) && (whole.includes("append") || /logre[qs]/.test(whole));
  if (mayBeAppend || isForbiddenName(name) || ambiguousParts.some((part) => whole.includes(part)))
    return "forbidden";
  if (parts.some((part) => reading.test(part))) return "read";
  if (parts.some((part) => writing.test(part))) return "write";
  return has(generalWords) ? "general" : "unknown";
}

/** Whether the name alone rules out a call, whatever its handler does. */
export function isForbiddenName(name: string): boolean {
  const parts = nameParts(name);
  const whole = parts.join("");
  return (
    parts.some((part) => forbiddenWords.includes(part)) ||
    forbiddenParts.some((part) => whole.includes(part))
  );
}

/** The words of a name, in small letters. */
export function nameParts(name: string): readonly string[] {
  const spaced = name.replaceAll(/([a-z])([A-Z])/g, "$1 $2").toLowerCase();
  return spaced.split(/[^a-z]/).filter((word) => word !== "");
}
