import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { inspect } from "node:util";
import { findLinesFile } from "../../../../src/sources/node-files/disk/index.ts";
import { loadSetup } from "../../../../src/features/own-nodes/setup/index.ts";
import { findCorrections } from "../../../../src/features/message-checks/translation/index.ts";
import { readAnswersFile } from "../../../../src/features/teaching/answers/node/read-answers-file.ts";
import { findTask } from "../../../../src/features/teaching/marking/node/find-task.ts";
import { readTask } from "../../../../src/features/teaching/marking/index.ts";
import { encodings } from "../../../support/encodings.ts";

const word = "“Zoë”";

/** Each kind of file, with keys that hold `word`, and the way in which Raft Lab finds it in a folder. */
const kinds: readonly (readonly [string, string, (folder: string) => Promise<unknown>])[] = [
  [
    "lab.jsonc",
    `"questions": ["${word}"]`,
    async (folder) => {
      const found = await findTask(folder);
      return found?.problem ?? readTask(found?.text ?? "");
    },
  ],
  ["raft-nodes.jsonc", `"wire": "udp", "command": "node ${word}"`, loadSetup],
  ["raft-conventions.jsonc", `"entry": { "term": "${word}" }`, findCorrections],
  [
    "raft-lines.json",
    `"lines": [{ "line": "{node} won ${word} in {term}", "says": "leads" }]`,
    async (folder) => ({ ...(await findLinesFile(folder, folder)), text: "" }),
  ],
  [
    "raft-practice.json",
    `"version": 1, "name": "${word}", "puzzles": {}`,
    async (folder) => (await readAnswersFile(join(folder, "raft-practice.json")))?.read,
  ],
];

for (const [name, keys, read] of kinds) {
  for (const [encoding, bytesOf] of Object.entries(encodings)) {
    const isRefused = encoding === "Windows-1252";
    const outcome = isRefused ? "is refused" : "has the same settings and mistakes as in UTF-8";
    test(`${name} in ${encoding} ${outcome}`, async (t) => {
      const folder = await mkdtemp(join(tmpdir(), "raft-lab-encodings-"));
      t.after(() => rm(folder, { recursive: true }));
      const resultOf = async (content: string | Buffer) => {
        await writeFile(join(folder, name), content);
        return inspect(await read(folder), { depth: null });
      };
      for (const [text, sign] of [
        [`{\n  // ${word}\n  ${keys},\n}\n`, word],
        [`{\n  // ${word}\n  ${keys}\n  "more": 1\n}\n`, "not valid JSON"],
      ] as const) {
        const clean = await resultOf(text);
        assert(clean.includes(sign), clean);
        const result = await resultOf(bytesOf(text));
        if (isRefused) assert.match(result, /is not valid UTF-8.* Save it as UTF-8/);
        else assert.equal(result, clean);
      }
    });
  }
}
