import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import {
  NodeProcess,
  type ProcessLaunchConfig,
  type ProcessListener,
} from "../../../../../src/features/own-nodes/processes/index.ts";
import { until } from "../../../../support/until.ts";
import { longTest } from "../../../../support/long-test.ts";

function start(launch: Partial<ProcessLaunchConfig>, stdout?: ProcessListener["stdout"]) {
  const lines: string[] = [];
  const node = new NodeProcess(
    { words: [], environment: {}, folder: tmpdir(), ...launch },
    { printed: (line) => lines.push(line), stdout },
  );
  return { node, lines };
}

const script = (code: string, ...words: string[]) => ({
  words: [process.execPath, "-e", code, ...words],
});

test("a program gets its words as they are, and its environment without the watchdog's", async () => {
  const code = `const { A, PYTHONUNBUFFERED, ELECTRON_RUN_AS_NODE } = process.env;
    console.log(JSON.stringify([process.argv.slice(1), A, PYTHONUNBUFFERED, ELECTRON_RUN_AS_NODE]))`;
  const { node, lines } = start({ ...script(code, "a b", "$HOME;*"), environment: { A: "é" } });
  const { kind, sentence } = await node.ended;
  assert.match(sentence, /exit code 0\. A node must keep running/);
  assert.equal(kind, "exited");
  assert.deepEqual(JSON.parse(lines.join()), [["a b", "$HOME;*"], "é", "1", null]);
});

test("a program that asks a question gets its answer", async () => {
  const code = `process.stdin.once("data", (text) => process.stdout.write(text, () => process.exit()))`;
  const { node, lines } = start({ ...script(code), input: "2\n" });
  await node.ended;
  assert.deepEqual(lines, ["2"]);
});

test("output comes in lines without colours, and a huge line is cut", async () => {
  const code = String.raw`process.stdout.write("\x1b[31mred\x1b[0m\r\n" + "x".repeat(5e6) + "\nno end")`;
  const { node, lines } = start(script(code));
  await node.ended;
  const cut = `${"x".repeat(2000)}… (the rest of this line is left out)`;
  assert.deepEqual(lines, ["red", cut, "no end"]);
});

longTest(
  "a flood is thinned out, each line is shown or counted, and the last ones are kept",
  async () => {
    const code = String.raw`process.stderr.write("line\n".repeat(1e5) + "the cause\n"); process.exitCode = 3`;
    const { node, lines } = start(script(code));
    const { sentence, lastLines } = await node.ended;
    const counts = lines.map((line) =>
      Number(/^… (\d+) lines? (?:is|are) left out/.exec(line)?.[1] ?? 1),
    );
    assert.equal(
      counts.reduce((a, b) => a + b),
      100_001,
    );
    assert(lines.length < 20_000, `${lines.length} lines`);
    assert.equal(sentence, "The process ended with exit code 3.");
    assert.deepEqual(lastLines.slice(-2), ["line", "the cause"]);
  },
);

longTest(
  "messages on stdout are never thinned out, and one that is too long is left out",
  async () => {
    const heard: string[] = [];
    const { node, lines } = start(script("process.stdin.pipe(process.stdout)"), {
      maxBytes: 10,
      line: (line) => heard.push(line),
      tooLong: () => heard.push("too long"),
    });
    assert(node.write(`${"ünï\n".repeat(5000)}0123456789\n0123456789a\nlast\n`));
    await until("the last line", () => heard.at(-1) === "last" || undefined);
    await node.kill();
    assert.deepEqual(heard, [...Array<string>(5000).fill("ünï"), "0123456789", "too long", "last"]);
    assert.deepEqual(lines, []);
  },
);

test("input for a program that does not read is refused before it fills the memory", async () => {
  const { node } = start(script("setInterval(() => {}, 1000)"));
  const megabyte = "x".repeat(1 << 20);
  const taken = Array.from({ length: 20 }, () => node.write(megabyte)).filter(Boolean).length;
  await node.kill();
  assert(taken >= 8 && taken <= 10, `${taken} MB`);
});

longTest("a taken port and a missing module are named as the cause", async (t) => {
  const server = createServer();
  t.after(() => server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  assert(typeof address === "object" && address !== null);
  const listen = `require("node:net").createServer().listen(${address.port}, "127.0.0.1")`;
  assert.match((await start(script(listen)).node.ended).sentence, /Its port seems to be taken/);
  const missing = await start(script(`require("./no-such-module")`)).node.ended;
  assert.match(missing.sentence, /The module \.\/no-such-module was not found/);
});

longTest("a program that cannot start is told with what to do", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-process-"));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, "plain.py"), "");
  await writeFile(join(folder, "odd.py"), "#!/no/such/python\n", { mode: 0o755 });
  // Windows starts no script, whatever its mode and its first line are.
  const isWindows = process.platform === "win32";
  const needsInterpreter = /put its interpreter first/;
  const cases: readonly (readonly [Partial<ProcessLaunchConfig>, RegExp])[] = [
    [{ words: ["no-such-program"] }, /"no-such-program" was not found\. Install it/],
    [{ words: ["./node"] }, /"\.\/node" was not found in .* Build it first/],
    [
      { words: ["./plain.py"] },
      isWindows ? needsInterpreter : /not executable\. Run "chmod \+x \.\/plain\.py"/,
    ],
    [{ words: ["odd.py"] }, isWindows ? needsInterpreter : /write "\.\/odd\.py"/],
    [
      { words: ["./odd.py"] },
      isWindows
        ? needsInterpreter
        : /first line of "\.\/odd\.py" names an interpreter that was not found/,
    ],
    [{ words: ["node"], folder: join(folder, "gone") }, /The folder .*gone does not exist/],
  ];
  await Promise.all(
    cases.map(async ([launch, expected]) => {
      const { kind, sentence } = await start({ folder, ...launch }).node.ended;
      assert.match(sentence, expected);
      assert.equal(kind, "failed");
    }),
  );
});
