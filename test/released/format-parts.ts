import { isObject, type Part } from "./part.ts";

const member = { id: "n1", name: "node1", address: "127.0.0.1:8000" };

/** Lines of the wals of version 1, down to the fewest fields that they ever had. */
const walLines = [
  { kind: "header", n: 0, version: 1, node: "n1", cluster: "abcdefgh" },
  { kind: "vote", n: 1, term: 1, votedFor: "n1" },
  { kind: "entry", n: 2, index: 1, term: 1, command: null },
  { kind: "entry", n: 3, write: 2, index: 2, term: 1, command: '{"x": 1}' },
  {
    kind: "entry",
    n: 4,
    index: 3,
    term: 1,
    command: '{"x": 1}',
    session: { client: "c", sequence: 1, time: 5 },
  },
  {
    kind: "entry",
    n: 5,
    index: 4,
    term: 1,
    command: null,
    configuration: { voters: ["n1"], outgoing: [], learners: [] },
  },
  { kind: "truncation", n: 6, from: 4 },
  { kind: "start", n: 1, index: 4, term: 1, logFile: { after: 0, bytes: 10, crc: 1 } },
];

/** The names and formats of the files that users keep, and the codes of the findings about them. */
export const formatParts: Readonly<Record<string, Part>> = {
  async codes(checkout) {
    const cite = await checkout.load("cite");
    const rulesFoundIn = await checkout.load("rulesFoundIn");
    const notices = await checkout.load("noticeCodes");
    if (!isObject(notices)) throw new Error("noticeCodes is no object");
    return {
      problems: [...new Set(rulesFoundIn("files").map((rule) => cite("files", rule).code))],
      notices: Object.values(notices),
      checks: (await checkout.load("checks")).map(({ id }) => id),
    };
  },
  async files(checkout) {
    const pathsOf = await checkout.load("pathsOf");
    const decodeClusterFile = await checkout.load("decodeClusterFile");
    const decodeLine = await checkout.load("decodeLine");
    const encodeJson = await checkout.load("encodeJson");
    const kindRead = (line: object) => decodeLine(encodeJson(line).slice(0, -1)).kind;
    const firstClusterFile = { version: 1, cluster: "abcdefgh", members: [member] };
    return {
      names: pathsOf("", member),
      clusterFile: {
        name: await checkout.load("clusterFileName"),
        version1: decodeClusterFile(JSON.stringify(firstClusterFile)),
      },
      walVersions: [await checkout.load("walVersion"), await checkout.load("startVersion")].map(
        String,
      ),
      walLines: Object.fromEntries(walLines.map((line) => [JSON.stringify(line), kindRead(line)])),
      trace: await checkout.load("traceHeader"),
    };
  },
};
