import assert from "node:assert/strict";
import { test } from "node:test";
import { findRootCauses, LabFolder } from "../../../../../src/sources/node-files/index.ts";
import { lab, problemLabels } from "../lab.ts";

/** Each entry is written as `TERM:COMMAND`. */
const log = (entries: string) =>
  entries
    .split(" ")
    .map((entry, at) => {
      const [term, command] = entry.split(":");
      return `${JSON.stringify({ index: at + 1, term: Number(term), command })}\n`;
    })
    .join("");
const each = (command: string, ...logs: readonly string[]) =>
  logs.map((entries, at) => `$ ${command.replace("N", `${at + 1}`)}\n${log(entries)}`).join("");
const joined = (command: string, ...logs: readonly string[]) =>
  `$ ${command}\n${logs.map(log).join("")}`;
const cat = (...logs: readonly string[]) => each("cat nN.log", ...logs);

const [right, forged, replaced, other] = ["1:a 1:b", "1:a 1:z", "1:a 2:c", "1:p 1:q"];
const [conflict, note] = ["log-matching warning", "log-matching information"];
const lost = "committed-overwritten information";
const all = cat(right, right, right);

const cases: readonly (readonly [title: string, text: string, ...problems: string[]])[] = [
  [
    "nameless logs that share a command",
    joined("cat *.log", right, forged, right),
    `5 ${conflict}`,
  ],
  [
    "nameless logs that share only a no-op",
    joined("cat *.log", "1:no-op 1:a", "1:no-op 1:z"),
    `5 ${note}`,
  ],
  ["two pairs of nameless logs", joined("cat *.log", right, right, other, other), `6 ${note}`],
  ["logs from three ports", each("curl localhost:800N/log", right, right, forged), `9 ${conflict}`],
  ["one port, asked twice", each("curl localhost:8001/log", right, replaced)],
  ["two shards", each("curl localhost:8001/shard/N/log", right, forged)],
  [
    "a second run below a remark",
    `${cat(right)}$ make\n$ cat n2.log\n${log(right)}again\n${cat(other, other)}`,
    `10 ${note}`,
  ],
  [
    "a filter of jq that looks like a file",
    each("jq .log nN.json", "1:a", "1:a", "1:z"),
    `6 ${conflict}`,
  ],
  ["a pattern for runs", joined("cat run*.log", right, forged)],
  [
    "a folder for each run",
    joined("cat run1/*.log", right, right) + joined("cat run2/*.log", forged, forged),
  ],
  [
    "nameless logs in two folders",
    `$ cd mon\n${joined("cat *", right, right)}$ cd ../tue\n${joined("cat *.log", forged, forged)}`,
    `10 ${note}`,
  ],
  [
    "nameless logs around a deletion",
    `${joined("cat a*.log", right, right)}$ rm -r data\n${joined("cat b*.log", forged, forged)}`,
    `9 ${note}`,
  ],
  [
    "nameless logs around the deletion of their files",
    `${joined("cat *.log", right, right)}$ rm *.log\n${joined("cat *.log", forged, forged)}`,
  ],
  [
    "a deletion of one log, and then of the other",
    `${cat(right, right)}$ rm n1.log\n$ rm n2.log\n${cat(forged, forged)}`,
  ],
  ["a deletion of only one log", `${cat(right, right)}$ rm n1.log\n${cat(forged)}`, `10 ${note}`],
  [
    "a deletion above the logs' folder",
    `$ cat data/n1.log\n${log(right)}$ rm *.log\n$ cat data/n2.log\n${log(forged)}`,
    `3 ${conflict}`,
    `7 ${conflict}`,
  ],
  [
    "prompts in the folders of two runs",
    `me@vm:~/run1$ cat n1.log\n${log(right)}me@vm:~/run2$ cat n2.log\n${log(forged)}`,
  ],
  ["a range in braces", joined("cat n{1..3}.log", right, forged, right), `5 ${conflict}`],
  [
    "a folder below the node's",
    `$ cd n1/data && cat raft.log\n${log(forged)}${[2, 3].map((node) => `$ cd ../../n${node}/data && cat raft.log\n${log(right)}`).join("")}`,
    "3 log-matching error",
  ],
  ["a file that begins anew", `${all}$ ./run.sh\n${cat(other)}`, `12 ${note}`],
  ["a file whose first command was edited", `${all}$ vi n1.log\n${cat("1:z 1:b")}`, `12 ${note}`],
  [
    "a conflict in the new run",
    `${all}$ ./run.sh\n$ cat n2.log\n${log(other)}${cat("1:p 1:z")}`,
    "13 log-matching error",
    "16 log-matching error",
    `12 ${note}`,
  ],
  [
    "an entry that three nodes have replaced",
    all + cat(replaced, replaced, replaced),
    `12 ${lost}`,
  ],
  [
    "the same without names",
    joined("cat *.log", right, right, right) + joined("cat *.log", replaced, replaced, replaced),
    `10 ${lost}`,
  ],
  [
    "another command of the same term on all nodes",
    `${all}$ make clean\n${cat(forged, forged, forged)}`,
    `13 ${note}`,
  ],
  [
    "another first command, but no command that could have run",
    cat("1:a", "1:a", "1:a") + cat("1:z"),
    "8 log-matching error",
  ],
  [
    "a deletion in another folder",
    `${cat(right)}$ cd old\n$ rm *.log\n$ cd ..\n$ cat n2.log\n${log(forged)}`,
    `3 ${conflict}`,
    `9 ${conflict}`,
  ],
  [
    "nameless logs that share only a configuration",
    joined("cat *.log", "1:config 1:a", "1:config 1:z"),
    `5 ${note}`,
  ],
  [
    "one port, asked with and without an option",
    each("curl localhost:8001/log", right) + each("curl -s localhost:8001/log | jq -c", forged),
    `6 ${note}`,
  ],
  ["the same after a deletion", `${all}$ rm *.log\n${cat(replaced, replaced, replaced)}`],
  [
    "an entry that a minority of two may have replaced",
    cat(right, right) + cat(replaced, replaced),
  ],
  [
    "a replaced entry that one node never had",
    cat(right, right, "1:a") + cat(replaced, replaced, replaced),
  ],
  ["other first commands on all nodes", all + cat("1:p 2:c", "1:p 2:c", "1:p 2:c"), `11 ${note}`],
];

for (const [title, text, ...problems] of cases) {
  test(`a paste with ${title} has ${problems.join(", ") || "no problem"}`, () => {
    const folder = lab({ "terminal.log": text });
    const notes = folder.problems("terminal.log").filter(({ isUndecided }) => isUndecided);
    assert.deepEqual(problemLabels([...findRootCauses(folder), ...notes]), problems);
  });
}

test("the user's word that all logs are of one cluster counts more than a deletion", () => {
  const folder = new LabFolder();
  folder.isOneCluster = true;
  folder.set("terminal.log", `${cat(right)}$ rm *.log\n$ cat n2.log\n${log(forged)}`);
  assert.deepEqual(problemLabels(findRootCauses(folder)), [`3 ${conflict}`, `7 ${conflict}`]);
});

test("a finding names the guess that nameless logs are of one cluster", () => {
  const [cause] = findRootCauses(
    lab({ "terminal.log": joined("cat *.log", right, forged, right) }),
  );
  assert.match(cause?.text ?? "", /on log 1 and log 3\..* because they share a command\.$/);
});

test("a .storage that prints nothing gets a hint at its command, unless the paste ends there", () => {
  const problemsAfter = (output: string) =>
    problemLabels(lab({ "t.log": `${cat(right)}$ cat n1.storage\n${output}` }).problems("t.log"));
  assert.deepEqual(problemsAfter("$ ls\n"), ["4 empty-file information"]);
  assert.deepEqual(problemsAfter(""), []);
  assert.deepEqual(problemsAfter("cat: n1.storage: No such file or directory\n$ ls\n"), []);
  assert.deepEqual(problemsAfter('{"term": 1, "voted_for": null}$ ls\n'), []);
});
