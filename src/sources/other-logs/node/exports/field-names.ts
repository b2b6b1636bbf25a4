// The names under which stores of logs export a line's text, time and labels. Each is in its plain form.

/** A row may have several of these, if the store has parsed its line. The whole line is first. */
export const textFields: readonly string[] = ["line", "body", "message", "log"];

/** The most exact time is first. */
export const timeFields: readonly string[] = ["tsns", "timestamp", "date", "time"];

/** The labels that may name a node. The one that does it best is first. */
export const nodeLabels: readonly string[] = [
  "pod",
  "logstream",
  "instance",
  "host",
  "nodename",
  "container",
  "composeservice",
  "unit",
  "servicename",
  "job",
  "filename",
  "serviceinstanceid",
  "namespace",
  "node",
];

/** The fields that hold labels. */
export const labelGroups: readonly string[] = ["labels", "fields", "stream", "kubernetes"];

const aliases: ReadonlyMap<string, string> = new Map([
  ["podname", "pod"],
  ["logstreamname", "logstream"],
  ["hostname", "host"],
  ["containername", "container"],
  ["namespacename", "namespace"],
]);

/** Each row repeats the same few names. */
const plainNames = new Map<string, string>();
const maxPlainNames = 1_000;
/** A longer name is none of ours, and a thousand of them could fill the memory. */
const maxNameLength = 200;

/** One form for all spellings of a name: `pod` for `Pod Name`, `k8s_pod_name` and `kubernetes.pod_name`. */
export function normalizeExportFieldName(name: string): string {
  if (name.length > maxNameLength) return "";
  const known = plainNames.get(name);
  if (known !== undefined) return known;
  // In Logs Insights, `log` is a container's line, but `@log` is the name of the log group.
  if (name.toLowerCase() === "@log") return "loggroup";
  const letters = name
    .toLowerCase()
    .replaceAll(/[^a-z\d]/g, "")
    .replace(/^(?:kubernetes|k8s)(?=.)/, "");
  const plain = aliases.get(letters) ?? letters;
  if (plainNames.size >= maxPlainNames) plainNames.clear();
  plainNames.set(name, plain);
  return plain;
}

/** This is asked of every string in JSON, and most of those are long. */
const maxTextFieldLength = 10;

export function isTextField(name: unknown): boolean {
  return (
    typeof name === "string" &&
    name.length <= maxTextFieldLength &&
    textFields.includes(normalizeExportFieldName(name))
  );
}

export function isKnownField(name: string): boolean {
  const plain = normalizeExportFieldName(name);
  return [textFields, timeFields, nodeLabels, labelGroups].some((names) => names.includes(plain));
}

export function isTimeField(name: string): boolean {
  return timeFields.includes(normalizeExportFieldName(name));
}
