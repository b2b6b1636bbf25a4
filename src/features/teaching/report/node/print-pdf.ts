import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { errorName } from "../../../../cluster/index.ts";
import {
  killGroupOnExit,
  makeTemporaryFolder,
  NoTemporaryFolder,
  writeAtomically,
} from "../../../../platform/node/index.ts";
import { sanitizeReportPage } from "../page/sanitize-page.ts";
import { createBackupCopy, describeWriteError, readReportFile } from "./report-io.ts";

export interface PrintOptions {
  /** The path of a Chrome, Edge or Chromium. */
  readonly browser: string;
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMillis?: number;
}

export type PdfResult =
  /** `keptAs` is the copy of a file that had this name, unless we have printed it and nobody has changed it. */
  | { readonly kind: "printed"; readonly keptAs: string | null }
  /** `reason` is a whole sentence. */
  | { readonly kind: "notPrinted"; readonly reason: string }
  | { readonly kind: "notWritten"; readonly reason: string };

/** A report takes a few seconds. The first start of a browser on an old computer takes much longer. */
const defaultTimeoutMillis = 60_000;

/**
 * Prints the HTML of a report to a PDF file. The browser gets only the harmless part of the page, no network,
 * and a profile of its own. The promise rejects only if `signal` is aborted.
 */
export async function printPdf(
  html: string,
  out: string,
  options: PrintOptions,
): Promise<PdfResult> {
  const { signal, browser } = options;
  let pdf: Buffer | string;
  try {
    pdf = await inOwnFolder(browser, (folder) => printIn(folder, html, options));
  } catch (error) {
    pdf =
      error instanceof NoTemporaryFolder
        ? error.message
        : `${basename(browser)} could not be started (${errorName(error)}).`;
  }
  signal?.throwIfAborted();
  if (typeof pdf === "string") return { kind: "notPrinted", reason: pdf };
  try {
    const old = await readReportFile(out);
    const keptAs = old === null || isOurs(old) ? null : await createBackupCopy(out);
    await writeAtomically(out, withSeal(pdf));
    return { kind: "printed", keptAs };
  } catch (error) {
    return { kind: "notWritten", reason: describeWriteError(error) };
  }
}

const sealStart = "%Raft Lab ";

/** Adds a comment with the checksum of the rest. After the cross-reference table, it moves no object. */
function withSeal(pdf: Buffer): Buffer {
  const at = Math.max(0, pdf.lastIndexOf("startxref"));
  const seal = `${sealStart}${createHash("sha256").update(pdf).digest("hex")}\n`;
  return Buffer.concat([pdf.subarray(0, at), Buffer.from(seal), pdf.subarray(at)]);
}

function isOurs(pdf: Buffer): boolean {
  const at = pdf.lastIndexOf(sealStart);
  if (at === -1) return false;
  const rest = Buffer.concat([pdf.subarray(0, at), pdf.subarray(pdf.indexOf("\n", at) + 1)]);
  return withSeal(rest).equals(pdf);
}

async function inOwnFolder<Result>(
  browser: string,
  use: (folder: string) => Promise<Result>,
): Promise<Result> {
  // Ubuntu's Chromium is a snap, which cannot see the system's temporary folder.
  const isSnap = browser.startsWith("/snap/");
  const parent = isSnap ? join(homedir(), "snap", basename(browser), "common") : tmpdir();
  // If this fails, the next step says why.
  await mkdir(parent, { recursive: true }).catch(() => {});
  const folder = await makeTemporaryFolder("print", parent);
  try {
    return await use(folder);
  } finally {
    // The browser's helpers may hold its files for a moment longer. The PDF is good even if one stays.
    await rm(folder, { recursive: true, force: true, maxRetries: 5 }).catch(() => {});
  }
}

/** The PDF, or a sentence that says why there is none. */
async function printIn(
  folder: string,
  html: string,
  { browser, signal, timeoutMillis = defaultTimeoutMillis }: PrintOptions,
): Promise<Buffer | string> {
  const [page, pdf] = [join(folder, "report.html"), join(folder, "report.pdf")];
  await writeFile(page, sanitizeReportPage(html));
  const args = [
    ...quietFlags,
    // Chromium refuses to start as root with its sandbox, and containers often run as root.
    ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
    `--user-data-dir=${join(folder, "profile")}`,
    `--print-to-pdf=${pdf}`,
    pathToFileURL(page).href,
  ];
  const limit = AbortSignal.timeout(timeoutMillis);
  await runBrowser(
    browser,
    args,
    folder,
    signal === undefined ? limit : AbortSignal.any([limit, signal]),
  );
  const printed = await readFile(pdf).catch(() => Buffer.alloc(0));
  if (printed.subarray(-32).includes("%%EOF")) return printed;
  return limit.aborted
    ? `${basename(browser)} did not finish within ${timeoutMillis / 1000} seconds.`
    : `${basename(browser)} ended without printing the report.`;
}

const quietFlags = [
  "--headless",
  "--no-pdf-header-footer",
  "--host-resolver-rules=MAP * ~NOTFOUND",
  "--no-proxy-server",
  "--no-first-run",
  "--no-default-browser-check",
  "--disable-gpu",
  "--disable-dev-shm-usage",
  "--disable-extensions",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  // Otherwise the system may ask for the user's password.
  "--use-mock-keychain",
  "--password-store=basic",
  // In a compatibility layer of Windows, Edge would start itself again, and the process that we wait for would end.
  "--edge-skip-compat-layer-relaunch",
];

/** Chrome makes a socket 46 bytes below its TMPDIR, and fails if that path has more than 107 bytes. */
const maxTemporaryPathChars = 60;

/** Resolves when the browser has ended. Rejects if it cannot be started. */
function runBrowser(
  browser: string,
  args: readonly string[],
  folder: string,
  signal: AbortSignal,
): Promise<void> {
  signal.throwIfAborted();
  // We end the browser before it has removed its own temporary files. In our folder, they go with it.
  const fits = Buffer.byteLength(folder) <= maxTemporaryPathChars;
  // VS Code can inherit the variable that puts Edge into a compatibility layer. Windows ignores the case of its name.
  const inherited = Object.entries(process.env).filter(([name]) => !/^__COMPAT_LAYER$/i.test(name));
  const env = { ...Object.fromEntries(inherited), ...(fits && { TMPDIR: folder }) };
  return new Promise((resolve, reject) => {
    // The command may be a script that starts the browser. In a group of their own, both can be ended.
    const detached = process.platform !== "win32";
    const child = spawn(browser, args, {
      env,
      detached,
      windowsHide: true,
      stdio: ["ignore", "ignore", "pipe"],
    });
    killGroupOnExit(child);
    const end = (): void => {
      try {
        if (detached && child.pid !== undefined) process.kill(-child.pid, "SIGKILL");
        else child.kill();
      } catch {
        // It has ended already.
      }
    };
    signal.addEventListener("abort", end);
    // Some versions go on running after they have printed.
    child.stderr.on("data", (said: Buffer) => said.includes("bytes written to file") && end());
    child.on("error", reject);
    child.on("exit", () => {
      signal.removeEventListener("abort", end);
      end();
      child.stderr.destroy();
      resolve();
    });
  });
}
