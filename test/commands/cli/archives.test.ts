import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { readArchiveLogs } from "../../../src/sources/other-logs/node/archive-logs.ts";
import { longTest } from "../../support/long-test.ts";
import { createTar, type TarEntry } from "../../support/create-tar.ts";
import { folderWith, runCommandOnFiles, vaultLogOf } from "../../support/vault-logs.ts";
import { createZip } from "../../support/create-zip.ts";

const nodes = ["n1", "n2", "n3"];
const logs = nodes.map((node) => ({ name: `${node}.log`, content: vaultLogOf(node) }));
const inFolder = (folder: string) => logs.map((log) => ({ ...log, name: `${folder}/${log.name}` }));
const asFiles = (files: readonly TarEntry[]) =>
  Object.fromEntries(files.map(({ name, content }) => [name, content]));
const tgzOf = (files: readonly TarEntry[]) => gzipSync(createTar(files));
const packers = { "b.tar.gz": tgzOf, "b.tgz": tgzOf, "b.tar": createTar, "b.zip": createZip };
const wholeCluster = /Read 3 logs: 1 run with lines of 3 nodes, 2 leaderships/;
const withUnreadFile = /Read 3 logs: 1 run with lines of 3 nodes, at least 2 leaderships/;

for (const [name, pack] of Object.entries(packers)) {
  test(`${name} gives the result of a folder, with the lines of each file, and nothing is unpacked`, async (t) => {
    for (const command of ["leaders", "check"]) {
      const plain = await runCommandOnFiles(t, asFiles(inFolder(name)), command, name);
      assert.match(plain.printed, /n2\.log:3\b/);
      for (const path of [name, "."]) {
        const { printed, folder } = await runCommandOnFiles(
          t,
          { [name]: pack(logs) },
          command,
          path,
        );
        assert.equal(
          printed.replace(" in 1 folder", ""),
          plain.printed.replace(" in 1 folder", ""),
        );
        assert.deepEqual(await readdir(folder), [name]);
      }
    }
  });

  test(`a rotated part in ${name} is unpacked, and the files after it are read`, async (t) => {
    const lines = vaultLogOf("n1").split(/(?<=\n)/);
    const files = [
      { name: "n1.log.1.gz", content: gzipSync(lines.slice(0, -1).join("")) },
      { name: "core.gz", content: gzipSync(Buffer.alloc(3_000_000)) },
      { name: "n1.log", content: lines.slice(-1).join("") },
      ...logs.slice(1),
    ];
    const { printed } = await runCommandOnFiles(t, { [name]: pack(files) }, "leaders", name);
    assert.match(printed, /Read 4 logs: 1 run with lines of 3 nodes, 2 leaderships/);
    assert.deepEqual(printed.match(/information.*/g), [
      "information unreadable Files that are hidden or do not seem to be logs were not read: core.gz.",
    ]);
  });

  test(`what ${name} holds and is not read is named`, async (t) => {
    const others = [
      { name: "old.zip", content: createZip(logs) },
      { name: "../n4.log", content: vaultLogOf("n1") },
      { name: "n5.log", content: "" },
      { name: "__MACOSX/n1.log", content: vaultLogOf("n1") },
      { name: "._n1.log", content: "attributes" },
      { name: "raft.db", content: "data" },
      { name: "odd\n\u001B[31m.log.1.gz", content: "no gzip" },
    ];
    const { printed } = await runCommandOnFiles(
      t,
      { [name]: pack([...others, ...logs]) },
      "leaders",
      name,
    );
    assert.match(printed, withUnreadFile);
    assert.match(printed, /old\.zip .*is inside another archive/);
    assert.match(printed, /\.\.\/n4\.log was not read, because its path leads out of the archive/);
    assert.match(printed, /were not read: __MACOSX\/n1\.log and raft\.db\./);
    assert.match(printed, /n5\.log .*is empty/);
    assert.match(printed, /odd.*\.log\.1\.gz .*is damaged/);
    assert.ok(!printed.includes("\u001B"));
  });

  test(`${name} is called damaged if it breaks off`, async (t) => {
    const whole = pack(logs);
    const { printed } = await runCommandOnFiles(
      t,
      { [name]: whole.subarray(0, whole.length * 0.6) },
      "leaders",
      name,
    );
    assert.match(printed, /This archive is damaged or incomplete/);
  });
}

test("the files before a damaged header of a tar, or before other bytes at its end, are read", async (t) => {
  const damaged = createTar([...logs, { name: "n4.log", content: "" }]);
  damaged.write("XX", createTar(logs).length - 1024);
  for (const tar of [
    damaged,
    Buffer.concat([createTar(logs), Buffer.from("Connection closed.")]),
  ]) {
    const { printed } = await runCommandOnFiles(t, { "b.tar": tar }, "leaders", "b.tar");
    assert.match(printed, /Read 3 logs/);
  }
});

test("a wrong checksum of a tar.gz is told", async (t) => {
  const packed = tgzOf(logs);
  packed.fill(0, packed.length - 8, packed.length - 4);
  assert.match(
    (await runCommandOnFiles(t, { "b.tgz": packed }, "leaders", "b.tgz")).printed,
    /damaged/,
  );
});

test("long names are read in each form of tar, and a link is not followed", async (t) => {
  const folder = "ü".repeat(60);
  const [first, second, third] = inFolder(folder);
  assert.ok(first && second && third);
  const tar = createTar([
    { name: "././@LongLink", type: "L", content: `${first.name}\0` },
    { ...first, name: "cut" },
    { name: "PaxHeader", type: "x", content: `12 mtime=10\n137 path=${second.name}\n` },
    { ...second, name: "cut" },
    third,
    { name: `${folder}/n4.log`, type: "2", content: "" },
  ]);
  const { printed } = await runCommandOnFiles(t, { "b.tar": tar }, "leaders", "b.tar");
  assert.match(printed, withUnreadFile);
  assert.ok(printed.includes(`b.tar/${folder}/n2.log:3`));
  assert.match(printed, /n4\.log .*is a link/);
});

test("an archive for each node is one cluster", async (t) => {
  const files = nodes.map((node) => ({
    name: `${node}.tar.gz`,
    content: tgzOf([{ name: `${node}/vault.log`, content: vaultLogOf(node) }]),
  }));
  for (const command of ["leaders", "check"]) {
    for (const paths of [["."], files.map(({ name }) => name)]) {
      assert.match(
        (await runCommandOnFiles(t, asFiles(files), command, ...paths)).printed,
        wholeCluster,
      );
    }
  }
});

test("a node is called by its archive, without the ending", async (t) => {
  for (const [name, pack] of Object.entries(packers)) {
    const files = nodes.map((node) => ({
      name: name.replace("b", node),
      content: pack([{ name: "vault.log", content: vaultLogOf(node) }]),
    }));
    const { printed } = await runCommandOnFiles(t, asFiles(files), "leaders", ".");
    assert.match(printed, /2 leaderships \(n1 and n2\)/);
  }
});

const ofN2 = vaultLogOf("n2");
const rareForms: Readonly<Record<string, readonly TarEntry[]>> = {
  "a sparse file of GNU tar": [{ name: "n2.log", type: "S", content: ofN2 }],
  "a size as GNU tar writes it from 8 GB on": [
    {
      name: "n2.log",
      content: ofN2.padEnd(1024, "\n"),
      patches: { 124: `\u0080${"\0".repeat(9)}\u0004\0` },
    },
  ],
  "a size as bsdtar writes it from 8 GB on": [
    { name: "PaxHeader", type: "x", content: `12 size=${ofN2.length}\n` },
    { name: "n2.log", content: ofN2, saidBytes: 0 },
  ],
};

for (const [form, entries] of Object.entries(rareForms)) {
  test(`${form} is read, and so are the files after it`, async (t) => {
    const tar = createTar([...entries, ...logs.filter(({ name }) => name !== "n2.log")]);
    const { printed } = await runCommandOnFiles(t, { "b.tar": tar }, "leaders", "b.tar");
    assert.match(printed, wholeCluster);
    assert.match(printed, /b\.tar\/n2\.log:3\b/);
    assert.doesNotMatch(printed, /information/);
  });
}

const unreadForms: Readonly<Record<string, readonly TarEntry[]>> = {
  "a sparse file of GNU tar with many holes": [
    {
      name: "n2.log",
      type: "S",
      patches: { 482: "\u0001" },
      saidBytes: ofN2.length,
      content: "00000200000".padEnd(512, "\0") + ofN2,
    },
  ],
  "a sparse file of bsdtar": [
    { name: "PaxHeader", type: "x", content: "22 GNU.sparse.major=1\n26 GNU.sparse.name=n2.log\n" },
    {
      name: "GNUSparseFile.0/n2.log",
      content: `80\n${"65536\n10\n".repeat(80)}`.padEnd(1024, "\0") + ofN2,
    },
  ],
};

for (const [form, entries] of Object.entries(unreadForms)) {
  test(`${form} is said to be unread`, async (t) => {
    const tar = createTar([...logs.filter(({ name }) => name !== "n2.log"), ...entries]);
    const { printed, code } = await runCommandOnFiles(t, { "b.tar": tar }, "check", "b.tar");
    assert.match(printed, /^b\.tar\S* information unreadable .*(?:damaged|Unpack it first)/m);
    assert.equal(code, 3);
  });
}

test("two clusters in one archive are never checked together", async (t) => {
  const files = { "b.zip": createZip([...inFolder("monday"), ...inFolder("tuesday")]) };
  assert.match(
    (await runCommandOnFiles(t, files, "leaders", "b.zip")).printed,
    /Read 6 logs: 2 runs/,
  );
  assert.match(
    (await runCommandOnFiles(t, files, "check --recursive", ".")).printed,
    /Read 6 logs: 2 runs/,
  );
  const { code, printed } = await runCommandOnFiles(t, files, "check", "b.zip");
  assert.match(printed, /logs that do not belong together/);
  assert.equal(code, 3);
});

test("an archive beside its unpacked files does not count twice", async (t) => {
  const files = { "b.zip": createZip(logs), ...asFiles(logs) };
  assert.match((await runCommandOnFiles(t, files, "leaders", ".")).printed, wholeCluster);
  const { printed } = await runCommandOnFiles(t, files, "check", ".");
  assert.match(printed, wholeCluster);
  assert.match(printed, /b\.zip .*This archive was not read/);
});

test("an archive under another name is not read as one log, and a password is named", async (t) => {
  const files = { "b.gz": tgzOf(logs), "b.zip": createZip(logs, { isEncrypted: true }) };
  const unnamed = await runCommandOnFiles(t, files, "leaders", "b.gz");
  assert.match(unnamed.printed, /This is an archive, so it was not read as a log/);
  assert.equal(unnamed.code, 3);
  assert.match(
    (await runCommandOnFiles(t, files, "leaders", "b.zip")).printed,
    /n1\.log .*password/,
  );
});

const refusal = /^\S+ information unreadable This archive contains more than 20,000 files/;

test("a file that says it is too large is named, and not unpacked", async (t) => {
  const files = {
    "b.zip": createZip([{ name: "huge.log", content: "" }], { saidBytes: 2_000_000_000 }),
    "b.tgz": tgzOf([...logs, { name: "huge.log", content: "", saidBytes: 2_000_000_000 }]),
  };
  for (const name of Object.keys(files)) {
    const { printed } = await runCommandOnFiles(t, files, "leaders", name);
    assert.match(printed, /huge\.log .*This file has more than 1 GB/);
  }
  assert.match((await runCommandOnFiles(t, files, "leaders", "b.tgz")).printed, withUnreadFile);
});

test("an input that is refused at a limit is not said to lack elections, and the exit code is 2", async (t) => {
  const files = {
    "b.zip": createZip([{ name: "huge.log", content: "" }], { saidBytes: 2_000_000_000 }),
  };
  for (const command of ["leaders", "check"]) {
    for (const path of ["b.zip", "."]) {
      const { printed, code } = await runCommandOnFiles(t, files, command, path);
      assert.match(printed, /more than 1 GB[\s\S]*exceeds a limit/);
      assert.doesNotMatch(printed, /election/);
      assert.equal(code, 2);
    }
  }
});

test("an archive with too many bytes is refused before its logs are read", async (t) => {
  const content = Buffer.alloc(600_000, "0000\n");
  const large = [
    { name: "a.log", content },
    { name: "b.log.gz", content: gzipSync(content) },
  ];
  for (const [name, pack] of Object.entries(packers)) {
    const folder = await folderWith(t, { [name]: pack(large) });
    let bytesRead = 0;
    const shouldContinue = async (_found: unknown, bytes: number) => {
      bytesRead += bytes;
      return true;
    };
    const { notices } = await readArchiveLogs(
      join(folder, name),
      [],
      { shouldContinue },
      1_000_000,
    );
    assert.deepEqual(notices, [{ name: "", notice: { kind: "archive", why: "large" } }]);
    assert.ok(bytesRead < 100_000, `${name}: ${bytesRead}`);
  }
});

test("logs whose names are longer than any path on a disk are read", async (t) => {
  const files = inFolder("a".repeat(60_000));
  // A tar has a long name in an entry before that of its file.
  const entries = files.flatMap(({ name, content }) => [
    { name: "././@LongLink", content: name, type: "L" },
    { name: "file", content },
  ]);
  const archives = { "b.tar": createTar(entries), "b.zip": createZip(files) };
  for (const name of Object.keys(archives)) {
    assert.match((await runCommandOnFiles(t, archives, "leaders", name)).printed, wholeCluster);
  }
});

test("a file that is no log does not count towards the limit", async (t) => {
  const others = ["raft.db", "core"].map((name) => ({ name, content: Buffer.alloc(200_000) }));
  for (const [name, pack] of Object.entries(packers)) {
    const folder = await folderWith(t, { [name]: pack([...others, ...logs]) });
    const found = await readArchiveLogs(join(folder, name), [], {}, 100_000);
    assert.deepEqual([...found.logs.keys()], ["n1.log", "n2.log", "n3.log"]);
  }
});

longTest("an archive with too many files is refused", async (t) => {
  const many = Array.from({ length: 20_001 }, (_, at) => ({ name: `${at}.go`, content: "" }));
  const files = { "a.zip": createZip(many), "a.tgz": tgzOf(many) };
  for (const name of Object.keys(files)) {
    const { printed, code } = await runCommandOnFiles(t, files, "leaders", name);
    assert.match(printed, refusal);
    assert.equal(code, 2);
  }
});

test("a compressed file that grows past the limit is refused, with the logs before it", async (t) => {
  const bomb = { name: "n4.log.1.gz", content: gzipSync(Buffer.alloc(2_000_000, "0000\n")) };
  const { folder } = await runCommandOnFiles(
    t,
    { "b.zip": createZip([...logs, bomb]) },
    "leaders",
    "b.zip",
  );
  const within = (bytes: number) => readArchiveLogs(join(folder, "b.zip"), [], undefined, bytes);
  assert.deepEqual((await within(3_000_000)).notices, []);
  assert.deepEqual(await within(1_000_000), {
    logs: new Map(),
    notices: [{ name: "", notice: { kind: "archive", why: "large" } }],
  });
});
