import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test, type TestContext } from "node:test";
import { printPdf } from "../../../../../../src/features/teaching/report/node/index.ts";
import { browserSearchPaths } from "../../../../../../src/features/teaching/report/node/find-browser.ts";
import { replaceSpawn } from "../../../support/replace-spawn.ts";
import { releasedReport } from "../../../support/sample-reports.ts";
import { until } from "../../../../../support/until.ts";
import { longTest } from "../../../../../support/long-test.ts";

const folder = await mkdtemp(join(tmpdir(), "print-"));
after(() => rm(folder, { recursive: true, force: true }));
const out = join(folder, "report.pdf");

/** A browser that writes its arguments to a file beside it, and then runs the JavaScript `rest`. */
async function browserThat(name: string, rest: string): Promise<string> {
  const path = join(folder, name);
  const script = String.raw`
    const fs = require("node:fs");
    fs.writeFileSync(__filename + ".words", process.argv.join("\n"));
    ${rest}`;
  await writeFile(path, script);
  return path;
}

function runBrowsersWithNode(context: TestContext): void {
  replaceSpawn(context, (program, args) =>
    dirname(program) === folder && existsSync(program) ? [program, ...args] : undefined,
  );
}

const hang = "setTimeout(() => {}, 60_000)";

test("browsers are looked for where each system installs them, and never in the current folder", () => {
  const windows = browserSearchPaths("win32", { "ProgramFiles(x86)": String.raw`C:\P` });
  assert(windows.includes(String.raw`C:\P\Microsoft\Edge\Application\msedge.exe`));
  const [mac] = browserSearchPaths("darwin", {});
  assert.equal(mac, "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome");
  const linux = browserSearchPaths("linux", { PATH: ".:bin::/opt/bin" });
  assert(linux.includes("/opt/bin/chromium") && linux.every((path) => path.startsWith("/")));
  assert.deepEqual(browserSearchPaths("linux", { RAFT_LAB_CHROMIUM: "/my/own" }), ["/my/own"]);
});

longTest("a browser that fails or hangs gives a sentence, and no file", async (context) => {
  runBrowsersWithNode(context);
  const cases = [
    [join(folder, "missing"), 50_000, "missing could not be started (ENOENT)."],
    [
      await browserThat("fails", "process.exit(1)"),
      50_000,
      "fails ended without printing the report.",
    ],
    [await browserThat("hangs", hang), 50, "hangs did not finish within 0.05 seconds."],
  ] as const;
  for (const [browser, timeoutMillis, reason] of cases) {
    const printed = await printPdf(releasedReport, out, { browser, timeoutMillis });
    assert.deepEqual(printed, { kind: "notPrinted", reason });
  }
  assert(!existsSync(out));
});

const withTmpdir = {
  skip:
    process.platform !== "linux" && "Windows ignores TMPDIR, and a Mac's is too long for Chrome",
};

test(
  "the browser's own temporary files are removed with its profile",
  withTmpdir,
  async (context) => {
    runBrowsersWithNode(context);
    const browser = await browserThat(
      "untidy",
      'fs.writeFileSync(__filename + ".made", fs.mkdtempSync(require("node:os").tmpdir() + "/"))',
    );
    await printPdf(releasedReport, out, { browser });
    const made = (await readFile(`${browser}.made`, "utf8")).trim();
    assert(made !== "" && !existsSync(made), made);
  },
);

test("cancelling ends the browser, and removes its profile", async (context) => {
  runBrowsersWithNode(context);
  const browser = await browserThat("slow", hang);
  const cancelling = new AbortController();
  const printing = printPdf(releasedReport, out, { browser, signal: cancelling.signal });
  const profile = await until("the browser to start", async () => {
    const args = await readFile(`${browser}.words`, "utf8").catch(() => "");
    return /^--user-data-dir=(.+)\n/m.exec(args)?.[1];
  });
  assert(existsSync(dirname(profile)));
  cancelling.abort();
  await assert.rejects(printing, { name: "AbortError" });
  assert(!existsSync(dirname(profile)) && !existsSync(out));
});

test("Edge does not start itself again in a compatibility layer of Windows", async (context) => {
  runBrowsersWithNode(context);
  process.env["__COMPAT_LAYER"] = "DetectorsAppHealth";
  context.after(() => delete process.env["__COMPAT_LAYER"]);
  const browser = await browserThat(
    "msedge",
    `const skips = process.argv.includes("--edge-skip-compat-layer-relaunch");
    if (process.env.__COMPAT_LAYER || !skips) process.exit(0);
    const pdf = process.argv.find((word) => word.startsWith("--print-to-pdf=")).slice(15);
    fs.writeFileSync(pdf, "%%EOF");`,
  );
  const printed = await printPdf(releasedReport, join(folder, "edge.pdf"), { browser });
  assert.deepEqual(printed, { kind: "printed", keptAs: null });
});

test("a PDF is replaced without a copy only if we have printed it, and nobody has changed it", async (context) => {
  runBrowsersWithNode(context);
  const printed = "%PDF /Producer (Skia/PDF m140) startxref 9 %%EOF";
  const browser = await browserThat(
    "chrome",
    `fs.writeFileSync(process.argv.find((word) => word.startsWith("--print-to-pdf=")).slice(15), "${printed}")`,
  );
  const own = join(folder, "own.pdf");
  const print = () => printPdf(releasedReport, own, { browser });
  await writeFile(own, printed);
  assert.deepEqual(await print(), { kind: "printed", keptAs: `${own}.bak` });
  assert.deepEqual(await print(), { kind: "printed", keptAs: null });
  await writeFile(own, "a comment in the margin", { flag: "a" });
  assert.deepEqual(await print(), { kind: "printed", keptAs: `${own}.2.bak` });
});
