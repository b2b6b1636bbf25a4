import { readdir, readFile, mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { parseScenario, runScenario } from "../../../../src/sources/scenario/index.ts";
import { initialMoment, type TraceEvent } from "../../../../src/trace/index.ts";
import { TraceEncoder, type TraceMetadata } from "../../../../src/sources/saved/codec/codec.ts";
import { WrittenCluster, type Files } from "../../../logs/written-cluster.ts";
import { createZip, type ZipEntry } from "../../../support/create-zip.ts";

/** The task of this class, as a teacher writes it. */
export const taskText = `{
  "nodes": 3,
  "entries": 3, // written by clients
  "points": { "leader": 2, "crash": 3, "entries": 3, "agree": 2, "rules": 2 },
}
`;

/** A submission of the class, and what the marks must say about it. */
export interface Student {
  /** The name of the folder or zip, as the course site makes it. */
  readonly folder: string;
  readonly name: string;
  /** The files of the folder by path, or the bytes of the zip. */
  readonly content: Buffer | ReadonlyMap<string, string | Buffer>;
  /** The requirements that are not met, or the reason why nothing can be checked. Empty for full marks. */
  readonly wrong: readonly string[] | RegExp;
}

export const lab = [
  'agree "x=1" "y=2" "z=3" on all within 9 s',
  "crash leader",
  "run 1 s",
  'agree "x=4" on 2 within 9 s',
];

/** Runs the lab of one student. Each student has another seed, and worked at another time. */
export class Lab {
  readonly cluster: WrittenCluster;
  readonly events: TraceEvent[] = [];

  constructor(seed: number, steps: readonly string[], nodes = 3) {
    this.cluster = new WrittenCluster(
      Date.UTC(2026, 10, 2 + (seed % 25), 9, seed * 7, 0, seed * 31),
    );
    const head = ["title A lab", "shows What a student did.", `nodes ${nodes}`, `seed ${seed}`];
    const parsed = parseScenario([...head, ...steps, ""].join("\n"));
    if (parsed.kind !== "scenario") throw new Error(JSON.stringify(parsed.problems));
    const outcome = runScenario(parsed.scenario, (event) => {
      this.cluster.take(event);
      this.events.push(event);
    });
    if (outcome.failures.length > 0) throw new Error(`${seed}: ${JSON.stringify(outcome)}`);
  }

  get files(): Files {
    return this.cluster.files();
  }

  /** The same run as the text of a saved run. */
  get trace(): string {
    return this.traceOf({ date: null, run: null });
  }

  traceOf(about: Pick<TraceMetadata, "date" | "run">): string {
    const encoder = new TraceEncoder();
    const [started] = this.events;
    const ids = started?.kind === "started" ? started.members : [];
    const members = ids.map((id) => ({ id, name: id.replace("n", "node"), address: "" }));
    const head = encoder.beginning({ members, ...about }, initialMoment);
    return [...head, ...this.events.flatMap((event) => [...encoder.event(event)]), ""].join("\n");
  }
}

/** A class of 30: correct submissions of many kinds, and each common mistake once. */
export async function classOf30(): Promise<readonly Student[]> {
  const students: Student[] = [];
  const add = (
    name: string,
    content: Student["content"],
    wrong: Student["wrong"] = [],
    folder = `${name}_${40_000 + students.length}_assignsubmission_file_`,
  ): void => void students.push({ folder, name, content, wrong });
  const first = new Lab(1, lab).files;

  // Correct submissions.
  add("Anna Berg", first);
  add("Béla Ünal", within("Lab 4/raft-lab", new Lab(2, [...lab, "restart down", "run 1 s"]).files));
  add("Chloé Dupont", new Map([["raft lab.zip", macZip(new Lab(3, lab).files)]]));
  add("doejane", windowsZip(new Lab(4, lab).files), [], "doejane_LATE_1201_88001_lab4.zip");
  add("eriksson", linuxZip(new Lab(5, lab, 5).files), [], "eriksson_1202_88002_my raft.zip");
  add("Farid Ali", new Lab(6, [...lab, "restart down", "crash leader", "run 2 s"]).files);
  add(
    "Zoe\u0308 Ito".normalize("NFC"),
    new Lab(7, lab).files,
    [],
    `${"Zoë Ito".normalize("NFD")}_40006_assignsubmission_file_`,
  );
  add("Hugo Lind", withEarlier(new Lab(8, lab).files, new Lab(9, lab.slice(0, 1)).files));
  add("Ines Roth", new Map([["run.rafttrace", new Lab(10, lab).trace]]));
  add("Jan Novák", inUtf16(new Lab(11, lab).files));
  add("Kim Lee", leftBehind(new Lab(12, lab).files));
  add("Lea Marx", cutOff(new Lab(13, lab).files));
  add(
    "Max Orr",
    new Lab(14, [
      'agree "x=1" "y=2" "z=3" on all within 9 s',
      "let old = leader",
      "isolate old",
      'submit "lost=1" to old',
      "run 2 s",
      "rejoin old",
      "run 1 s",
      ...lab.slice(1),
    ]).files,
  );
  add("Nora Opp", within("a/b/c/d", new Lab(15, lab).files));
  add(
    "Omar Said",
    new Map([["outer.zip", linuxZip(new Map([["inner.zip", linuxZip(new Lab(16, lab).files)]]))]]),
  );
  add("Pia Quist", await ofRaftos());

  // Each common mistake once.
  add("Quinn Ray", new Lab(17, [...lab.slice(0, 1), 'agree "x=4" on all within 9 s']).files, [
    "crash",
  ]);
  add(
    "Rosa Stein",
    new Lab(18, [...lab.slice(0, 1), "crash leader", "crash any up", "run 3 s"]).files,
    ["crash"],
  );
  add("Sam Tran", new Lab(19, ['agree "x=1" on all within 9 s', ...lab.slice(1)]).files, [
    "entries",
  ]);
  add("Tom Udo", edited(new Lab(20, lab).files, "127.0.0.1_8001.log", /"y": 2/, '"y": 20'), [
    "agree",
  ]);
  add(
    "Uma Voss",
    edited(
      new Lab(21, lab).files,
      "127.0.0.1_8002.log",
      /"term": \d+(?=, "command": \{"z)/,
      '"term": 9',
    ),
    ["agree", "rules"],
  );
  add("Vera Wolf", without(new Lab(22, lab).files, /8002/), ["entries"]);
  add("Will Xu", first);
  add("Xenia Yilmaz", new Lab(23, ["crash any up", "crash any up", "run 5 s"]).files, [
    "leader",
    "crash",
    "entries",
    "agree",
    "rules",
  ]);
  add("Yara Zech", new Map([["lab4.zip", createZip([])]]), /^The submission is empty\.$/);
  add("Zeno Abt", new Map(), /^The submission is empty\.$/);
  add(
    "Ada Blum",
    new Map([
      ["main.go", "package main"],
      ["paxos.log", "accepted 1"],
      ["report.pdf", "%PDF"],
    ]),
    /^To be marked by hand: .* only report\.pdf, main\.go, paxos\.log\.$/,
  );
  add(
    "bose",
    createZip(zipped(new Lab(24, lab).files), { isEncrypted: true }),
    /encrypted/,
    "bose_1203_88003_lab.zip",
  );
  add(
    "Carl Diaz",
    new Map([["lab4.rar", "Rar!"]]),
    /lab4\.rar cannot be read, because it is a \.rar file/,
  );
  add(
    "dahl",
    linuxZip(new Lab(25, lab).files).subarray(0, 2000),
    /^The zip is damaged, incomplete, or not a zip\.$/,
    "dahl_1204_88004_lab.zip",
  );
  return students;
}

/** Writes the class into a folder, as a teacher unpacks it. */
export async function writeClass(folder: string, students: readonly Student[]): Promise<void> {
  for (const { folder: name, content } of students) {
    const path = join(folder, name);
    if (Buffer.isBuffer(content)) {
      await writeFile(path, content);
      continue;
    }
    await mkdir(path, { recursive: true });
    for (const [file, text] of content) {
      await mkdir(dirname(join(path, file)), { recursive: true });
      await writeFile(join(path, file), text);
    }
  }
}

function within(folder: string, files: Files): Files {
  return new Map([...files].map(([name, text]) => [`${folder}/${name}`, text]));
}

function without(files: Files, name: RegExp): Files {
  return new Map([...files].filter(([file]) => !name.test(file)));
}

function edited(files: Files, file: string, from: RegExp, to: string): Files {
  const text = files.get(file) ?? "";
  if (!from.test(text)) throw new Error(`${file} has nothing like ${from.source}`);
  return new Map([...files, [file, text.replace(from, to)]]);
}

/** The student started the cluster anew, and kept the files from before. */
function withEarlier(files: Files, earlier: Files): Files {
  return new Map([...files, ...within("earlier/2026-11-01 09.00", earlier)]);
}

/** The node outputs in UTF-16, as PowerShell copies them. */
function inUtf16(files: Files): ReadonlyMap<string, string | Buffer> {
  return new Map(
    Array.from(files, ([name, text]): [string, string | Buffer] => {
      return [name, name.startsWith("node") ? Buffer.from(`\ufeff${text}`, "utf16le") : text];
    }),
  );
}

/** The crashed node stays down. Its log has an entry that was never committed. */
function leftBehind(files: Files): Files {
  const logs = [...files].filter(([name]) => /_\d+\.log$/.test(name));
  const [shortest] = logs.toSorted(([, one], [, other]) => one.length - other.length);
  if (shortest === undefined) throw new Error("there are no logs");
  const [name, text] = shortest;
  return new Map([...files, [name, `${text}{"term": 1, "command": {"never": 1}}\n`]]);
}

/** The files were copied while the cluster was writing them. */
function cutOff(files: Files): Files {
  const [name = "", text = ""] = [...files].find(([file]) => file.endsWith("8001.log")) ?? [];
  return new Map([
    ...files,
    [name, `${text}{"term": 3, "comm`],
    ["127.0.0.1_8001.state_machine", ""],
  ]);
}

function zipped(files: ReadonlyMap<string, string | Buffer>, folder = ""): readonly ZipEntry[] {
  return Array.from(files, ([name, content]) => ({ name: folder + name, content }));
}

function linuxZip(files: ReadonlyMap<string, string | Buffer>): Buffer {
  return createZip(zipped(files));
}

/** A zip from macOS. Its names are in UTF-8, but it does not say so, and it has extra files of macOS. */
function macZip(files: Files): Buffer {
  const own = { name: "__MACOSX/Été/._127.0.0.1_8000.log", content: "\0\x05\x16\x07" };
  const hidden = { name: "Été/.DS_Store", content: "Bud1" };
  return createZip([...zipped(files, "Été/"), hidden, own], { saysUtf8: false });
}

/** A zip from Windows. It may have backslashes, and names in the code page of the machine. */
function windowsZip(files: Files): Buffer {
  const folder = Buffer.from([0x9a, ...Buffer.from("bung 4\\raft\\")]);
  const own = Array.from(files, ([name, content]) => {
    return { name: Buffer.concat([folder, Buffer.from(name)]), content };
  });
  return createZip(own, { saysUtf8: false });
}

/** Real output of raftos and of the scripts of its lab, with two more entries. */
async function ofRaftos(): Promise<Files> {
  const folder = join(import.meta.dirname, "../../../fixtures/raftos-sets/b2_crash_task3_py39");
  const names = (await readdir(folder)).filter((name) => /^127|^task/.test(name));
  const files = await Promise.all(
    names.map(async (name) => [name, await readFile(join(folder, name), "utf8")] as const),
  );
  const more =
    '{"term": 1, "command": {"srn": "A17"}}\n{"term": 1, "command": {"day": "Monday"}}\n';
  return new Map(
    files.map(([name, text]) => {
      if (/_\d+\.log$/.test(name)) return [name, more + text];
      const isState = name.endsWith(".state_machine");
      return [name, isState ? text.replace("{", '{"srn": "A17", "day": "Monday", ') : text];
    }),
  );
}
