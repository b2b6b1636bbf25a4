import { join } from "node:path";
import { errorName } from "../../cluster/index.ts";
import { pathExists } from "../../platform/node/index.ts";
import type { Run } from "../../run/index.ts";
import { oneLine } from "../../sources/file-text/index.ts";
import {
  isNamedAsPage,
  plainPageName,
  runMetadataOf,
  serializeWholeRun,
  TooLargeForPage,
  withWriteProgress,
  writePage,
  type PageContent,
} from "../../sources/saved/index.ts";
import { exportPrivacyNotice } from "../../views/wording/index.ts";
import type { CliFeature } from "./cli-feature.ts";
import { fail, UsageError } from "./failure.ts";
import { refuseUnwritable } from "./out-file.ts";
import { loadRunForPage } from "./page-run.ts";
import { subcommand, type ParsedArguments } from "./subcommand.ts";
import type { Terminal } from "./terminal.ts";

const help = `Usage: raft-lab page [RUN] --out FILE.html [--task FILE] [--force]

page writes Raft Lab as one web page. It opens in any browser, from a disk or from a web
site, and makes no network requests.

With RUN, the page opens on that run, so you can send it to anybody. RUN is a saved run (a
.rafttrace file), an HTML report, such a page, or logs: one or more files, or a folder. If
the page will contain lines of your code or your prints, the command says so first.

  --out FILE    the page to write
  --task FILE   offer this task in place of the ready-made lab, without its solutions;
                each student downloads one file, and raft-lab mark marks them
  --force       replace FILE

Exits with 0 if the page is written, 3 if RUN has no run and no log, and 2 otherwise.
`;

const options = {
  out: { type: "string", short: "o" },
  task: { type: "string" },
  force: { type: "boolean", default: false },
} as const;

export function pageSubcommand(features: readonly CliFeature[]) {
  return subcommand({
    name: "page",
    options,
    help,
    run: (parsed, terminal) => page(parsed, terminal, features),
  });
}

async function page(
  { values: { out, task, force: isForced }, positionals }: ParsedArguments<typeof options>,
  terminal: Terminal,
  features: readonly CliFeature[],
): Promise<number> {
  if (out === undefined) throw new UsageError("name the file to write: --out raft-lab.html");
  if (!isNamedAsPage(out)) throw new UsageError("the name after --out must end with .html");
  await refuseUnwritable(out);
  if (!isForced && (await pathExists(out))) {
    return fail(terminal, `${out} already exists. Choose another name, or replace it with --force`);
  }
  const built = terminal.programFolder ?? ".";
  if (!(await pathExists(join(built, plainPageName)))) {
    return fail(
      terminal,
      `${plainPageName} is missing beside this program. Install Raft Lab again`,
    );
  }
  const course = task === undefined ? undefined : await loadCourse(task, features);
  const run =
    positionals.length === 0 ? undefined : await loadRunForPage(positionals, terminal, features);
  if (typeof run === "number") return run;
  const content: PageContent = { run: run && announced(run, terminal), course };
  try {
    const { bytes, keptAs } = await writePage(built, content, out);
    if (keptAs !== null) terminal.out(`The lab report is kept as ${oneLine(keptAs)}.\n`);
    terminal.out(`${oneLine(out)} is written (${(bytes / 1e6).toFixed(1)} MB).\n`);
    return 0;
  } catch (error) {
    if (error instanceof TooLargeForPage) {
      return fail(terminal, `${out} was not written. ${error.message}`);
    }
    return fail(terminal, `${out} cannot be written (${errorName(error)})`);
  }
}

function loadCourse(task: string, features: readonly CliFeature[]): Promise<PageContent["course"]> {
  const load = features.find((feature) => feature.loadTaskFilesForPage)?.loadTaskFilesForPage;
  if (load === undefined) throw new UsageError("this build of Raft Lab cannot read tasks");
  return load(task);
}

/** Says what the page will show of the user's program, and returns the run as it goes into the page. */
function announced(run: Run, { out }: Terminal): PageContent["run"] {
  const { history, description } = run;
  const events = history.events(history.start.seq, history.count);
  const text = exportPrivacyNotice({ ...description, events });
  if (text !== undefined) out(`${oneLine(text)}\n`);
  const written = serializeWholeRun(history, runMetadataOf(run), description.bookmarks);
  return { name: description.file?.name ?? "", text: withWriteProgress(written) };
}
