import { posix } from "node:path";
import { TimeSlicer } from "../../../platform/index.ts";
import type { WireName } from "../setup/index.ts";
import { findDeclaredStarts, type DeclaredStart } from "./declared-starts.ts";
import { otherProtocolOf } from "./other-protocols.ts";
import { findPerNodeScripts } from "./per-node-scripts.ts";
import { isCode, shortLinesOf, type CodeKind, type ProjectFile } from "./project-files.ts";

/** A file with which a node may be started. */
export interface NodeProgram {
  readonly main: ProjectFile & { readonly kind: CodeKind };
  /** The script of each node, if each has its own; `main` is the first. Otherwise only `main`. */
  readonly scripts: readonly NodeProgram["main"][];
  /** The main file, and the files of the project that it imports. */
  readonly code: readonly ProjectFile[];
  /** Undefined if the code shows none of our wires. */
  readonly wire: WireName | undefined;
  /** Says that the nodes use a protocol which no wire carries, if the code shows that. */
  readonly otherProtocol: string | undefined;
  /** How the project itself starts its files. */
  readonly starts: ReadonlyMap<ProjectFile, DeclaredStart>;
}

/** What shows each wire in code. The first wire that fits counts: a node with gRPC may serve clients by HTTP. */
const wireSigns: readonly (readonly [WireName, ...RegExp[]])[] = [
  ["raftos", /\b(?:import|from) raftos\b/, /\bregister\(/],
  ["maelstrom", /init_ok|InitOk|jepsen-io\/maelstrom|in_reply_to/],
  ["udp", /["']FFFF["']/, /\bMID\b/],
  [
    "grpc",
    /add_insecure_port|grpc\.(?:aio\.)?server\(|grpc\.NewServer|grpc\.Server\b|@grpc\/grpc-js|ServerBuilder|tonic::transport/,
  ],
  [
    "http",
    /\b(?:Flask|FastAPI|aiohttp|bottle|tornado|express|fastify|axum|actix_web|sinatra|SpringApplication)\b|HTTPServer|HttpServer|XMLRPCServer|https?\.createServer|"node:http"|ListenAndServe|gin-gonic/,
  ],
];

const raftSigns = [/voted_?for|vote_?granted|request[-_ ]?vote/i, /append[-_ ]?entr|heartbeat/i];

const mainSigns: Readonly<Record<CodeKind, RegExp>> = {
  py: /__main__|^#!|\bargv\b|^(?:[\w.]{1,60}\(|while )/m,
  js: /process\.argv|\.listen\(|^#!|^main\(|process\.stdin/m,
  ts: /process\.argv|\.listen\(|^#!|^main\(|process\.stdin/m,
  rb: /\bARGV\b|^#!|^[\w:]{1,60}\.new\b/m,
  go: /^func main\(/m,
  rs: /\bfn main\(/,
  java: /\bvoid main\(/,
  cpp: /\bint main ?\(/,
};

const nodeName = /server|node|replica|raft|peer|main|kvstore|app|index/i;
const otherName =
  /client|ctl\b|cli\b|gateway|proxy|launch|cluster|demo|bench|sim|dashboard|monitor|setup|broken|old|backup|example|test/i;
const startsOthers = /\bsubprocess\b|child_process|os\/exec|os\.system|\bmultiprocessing\b/;

const maxPrograms = 60;

/** The programs of a project that look like a Raft node, the likeliest first. */
export async function findNodePrograms(
  files: readonly ProjectFile[],
  slicer: TimeSlicer,
): Promise<readonly NodeProgram[]> {
  const code = files.filter(isCode);
  const signs = new Map<ProjectFile, ReadonlySet<RegExp>>();
  const imports = new Map<ProjectFile, readonly ProjectFile[]>();
  const allSigns = [...raftSigns, ...wireSigns.flatMap(([, ...patterns]) => patterns)];
  for (const file of code) {
    signs.set(file, new Set(allSigns.filter((sign) => sign.test(file.text))));
    imports.set(file, importedBy(file, code));
    if (slicer.isOver) await slicer.rest();
  }
  const imported = new Set([...imports.values()].flat());
  const manuals = files.filter(({ kind }) => kind === "manual");
  const scored: (readonly [number, NodeProgram])[] = [];
  const starts = findDeclaredStarts(files);
  const mains = code
    .filter((file) => starts.has(file) || mainSigns[file.kind].test(file.text))
    .slice(0, maxPrograms);
  for (const main of mains) {
    if (slicer.isOver) await slicer.rest();
    const scripts = findPerNodeScripts(main, mains);
    if (scripts[0] !== main) continue;
    const reached = new Set<ProjectFile>([main]);
    for (const file of reached) for (const other of imports.get(file) ?? []) reached.add(other);
    const has = (sign: RegExp) => [...reached].some((file) => signs.get(file)?.has(sign));
    const otherProtocol = otherProtocolOf([...reached]);
    const wire = otherProtocol === undefined ? detectWire(has) : undefined;
    const isRaft = wire === "raftos" || raftSigns.every(has);
    if (!isRaft && ((wire ?? otherProtocol) === undefined || !raftSigns.some(has))) continue;
    const name = posix.basename(main.path);
    const points = [
      isRaft ? 4 : 0,
      (wire ?? otherProtocol) === undefined ? 0 : 8,
      otherProtocol === undefined ? 0 : -1,
      starts.has(main) ? 3 : 0,
      // These wires need no guess about addresses.
      wire === "maelstrom" || wire === "udp" ? 2 : 0,
      nodeName.test(name) ? 1 : 0,
      scripts.length > 1 ? 2 : 0,
      // A script that launches one node is that node's program.
      otherName.test(scripts.length > 1 ? main.path.replace("launch", "") : main.path) ? -4 : 0,
      startsOthers.test(main.text) ? -3 : 0,
      /^(?:py|js|ts|rb)$/.test(main.kind) && imported.has(main) ? -3 : 0,
      manuals.some(({ text }) => text.includes(name)) ? 2 : 0,
      -main.path.split("/").length / 10,
    ];
    const program = { main, scripts, code: [...reached], wire, otherProtocol, starts };
    scored.push([points.reduce((a, b) => a + b), program]);
  }
  return scored.toSorted(([a], [b]) => b - a).map(([, program]) => program);
}

/** Says that no wire can carry the project's messages, if every program that looks like a node shows that. */
export async function findOtherProtocol(
  files: readonly ProjectFile[],
): Promise<string | undefined> {
  const programs = await findNodePrograms(files, new TimeSlicer());
  const texts = programs.map(({ otherProtocol }) => otherProtocol);
  return texts.includes(undefined) ? undefined : texts[0];
}

/** `has` says whether the code has a sign. */
export function detectWire(has: (sign: RegExp) => boolean): WireName | undefined {
  return wireSigns.find(([, ...patterns]) => patterns.every(has))?.[0];
}

/** The files that a file may use. It goes by names alone, so it may find too many. */
function importedBy(file: ProjectFile, code: readonly ProjectFile[]): readonly ProjectFile[] {
  const others = code.filter((other) => other !== file && other.kind === file.kind);
  if (/^(?:rs|java|cpp)$/.test(file.kind)) {
    return others.filter(({ path }) => !/\b(?:main|bin)\b[^/]{0,9}(?:\/[^/]{1,60})?$/i.test(path));
  }
  const importing =
    file.kind === "go"
      ? /^(?:import |\t)(?:[\w.]{1,40} )?"/
      : /\b(?:import|import_module|require|require_relative)\b|^\} from /;
  const lines = shortLinesOf(file.text).filter((line) => importing.test(line));
  if (file.kind === "go") {
    return others.filter(({ path, text }) => {
      const folder = posix.dirname(path);
      if (folder === posix.dirname(file.path)) return true;
      const isNamed = lines.some((line) => line.includes(`/${posix.basename(folder)}"`));
      return isNamed && !/^package main$/m.test(text);
    });
  }
  const names = new Set(lines.join(" ").match(/[\w-]{1,80}/g));
  return others.filter(({ path }) => {
    const { name, dir } = posix.parse(path);
    return names.has(["__init__", "index"].includes(name) ? posix.basename(dir) : name);
  });
}
