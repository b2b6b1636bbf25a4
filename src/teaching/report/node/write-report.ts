import { mkdir, rm, stat, writeFile } from "node:fs/promises";
import { basename, dirname, extname, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { errorName } from "../../../cluster/index.ts";
import { loadDrawing, type PictureRequest } from "../../../views/pictures/index.ts";
import { isAbsence, renamePatiently } from "../../../platform/node/index.ts";
import { sayIn, type Strings } from "../../../views/wording/index.ts";
import type { Report } from "../model.ts";
import { filesIn, reportOfFiles } from "../report-of-files.ts";
import { reportOfRun } from "../report-of-run.ts";
import { readLab, readSource } from "./read-source.ts";
import { toHtml } from "../to-html.ts";
import { toMarkdown } from "../to-markdown.ts";

/** A report can be written to files with these endings. */
export const reportExtensions = [".html", ".md"] as const;

/** Contains only plain data, so that it can be posted to a worker thread. */
export interface ReportRequest {
  /** A saved run, or a folder with the files of nodes. */
  readonly source: string;
  /** The folder in which the nodes of the run have their files now; null if there is none. */
  readonly folder: string | null;
  /** The path of the report. It ends with one of `reportExtensions`. */
  readonly out: string;
  readonly title?: string;
  readonly name?: string;
  /** Whether an existing report may be replaced. Somebody may have worked on it. */
  readonly replaces: boolean;
  /** Translations of the texts in the report. */
  readonly strings: Strings;
}

export type ReportOutcome =
  | { readonly kind: "written"; readonly figures: number }
  /** Nothing was written, because `path` exists already. */
  | { readonly kind: "exists"; readonly path: string }
  | { readonly kind: "noFiles"; readonly runs: readonly string[] }
  | { readonly kind: "unreadable"; readonly reason: string }
  | { readonly kind: "notWritten"; readonly reason: string };

export interface WritingOptions {
  /** Called with the share of the work that is done, from 0 to 1. */
  readonly progress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

/**
 * Makes a report and writes it. Call it in a thread or process of its own, because drawing the pictures
 * blocks. The promise rejects only if `signal` is aborted.
 */
export async function writeReport(
  request: ReportRequest,
  { progress = () => {}, signal }: WritingOptions = {},
): Promise<ReportOutcome> {
  const { source, out, replaces } = request;
  const pictures = picturesFolder(out);
  const targets = isMarkdown(out) ? [out, pictures] : [out];
  for (const path of replaces ? [] : targets) {
    if (await isThere(path)) return { kind: "exists", path };
  }
  const reading = { progress: (share: number) => progress(share / 2), ...(signal && { signal }) };
  const found = await readSource(source, reading);
  if (found.kind === "noFiles" || found.kind === "unreadable") return found;
  const drawing = await loadDrawing();
  signal?.throwIfAborted();
  const { title, name, strings } = request;
  const options = {
    ...(title !== undefined && { title }),
    ...(name !== undefined && { name }),
    say: sayIn(strings),
    draw: (picture: PictureRequest) => drawing.draw(picture),
  };
  const report =
    found.kind === "files"
      ? reportOfFiles(found.lab, options)
      : reportOfRun({ ...found.run, files: await filesNow(request) }, options);
  progress(0.9);
  // Drawing blocks this thread. Waiting here lets a cancellation arrive that was sent meanwhile.
  await setImmediate();
  signal?.throwIfAborted();
  try {
    if (isMarkdown(out)) await writeMarkdown(report, out, pictures);
    else await put(out, toHtml(report));
  } catch (error) {
    return { kind: "notWritten", reason: errorName(error) };
  }
  return { kind: "written", figures: figuresIn(report) };
}

async function filesNow({ folder }: ReportRequest) {
  if (folder === null) return null;
  const files = filesIn((await readLab(folder)).view());
  return files.length === 0 ? null : files;
}

async function writeMarkdown(report: Report, out: string, folder: string): Promise<void> {
  const { text, pictures } = toMarkdown(report, basename(folder));
  await mkdir(folder, { recursive: true });
  for (const { name, picture } of pictures) await put(join(folder, name), picture.svg);
  // The text is written last. So if it exists, all of its pictures exist, too.
  await put(out, text);
}

/**
 * Writes the whole file or nothing. Other users may read it, because the report will be handed in. The
 * function with which the runtime writes files is not used here, because its files can be read only by their
 * owner.
 */
async function put(path: string, text: string): Promise<void> {
  const partial = `${path}.partial`;
  try {
    await writeFile(partial, text);
    await renamePatiently(partial, path);
  } catch (error) {
    await rm(partial, { force: true });
    throw error;
  }
}

export function isMarkdown(out: string): boolean {
  return extname(out).toLowerCase() === ".md";
}

/** The folder for the pictures of a Markdown report. It lies beside the report. */
function picturesFolder(out: string): string {
  return join(dirname(out), `${basename(out, extname(out))}-pictures`);
}

function figuresIn({ sections }: Report): number {
  return sections.flatMap(({ blocks }) => blocks).filter(({ kind }) => kind === "figure").length;
}

async function isThere(path: string): Promise<boolean> {
  try {
    await stat(path);
    return true;
  } catch (error) {
    if (isAbsence(error)) return false;
    throw error;
  }
}
