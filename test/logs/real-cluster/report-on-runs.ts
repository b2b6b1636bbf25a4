import { mkdirSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { alignColumns } from "../../../src/views/wording/index.ts";
import { checkRun, type CheckedEnd, type RunVerdict } from "./check-run.ts";
import { readSavedRealRun } from "./saved-run.ts";
import type { OperatorForm } from "./operator-forms.ts";
import { runLeadersCommand } from "./leaders-output.ts";
import { disagreementsWithApi, trueRunOf } from "./true-run.ts";

interface CheckedRun extends RunVerdict {
  readonly program: string;
  readonly form: string;
  /** True if a form with all lines gets no certain result. */
  readonly lacksResult: boolean;
}

/** Checks each run in each form, and prints the result. Returns true if nothing is wrong, doubted or unanswered. */
export async function reportOnRuns(
  folders: readonly string[],
  forms: readonly OperatorForm[],
  written: string,
): Promise<boolean> {
  const all: CheckedRun[] = [];
  let hasTruth = true;
  for (const [index, folder] of folders.entries()) {
    const run = readSavedRealRun(folder);
    const truth = trueRunOf(run);
    const name = basename(resolve(folder));
    console.log(`${name}: ${truth.leaderships.length} true leaderships`);
    const disagreements = disagreementsWithApi(run, truth.leaderships);
    for (const text of disagreements) console.log(`  not checked, the truth is in doubt: ${text}`);
    if (disagreements.length > 0) {
      hasTruth = false;
      continue;
    }
    const checked: CheckedRun[] = [];
    for (const form of forms) {
      const location = join(written, `${index + 1}-${name}`, form.name);
      mkdirSync(location, { recursive: true });
      const reported = await runLeadersCommand(form.write(run, location)).catch(
        (error: unknown) => {
          console.log(`  ${form.name}: ${String(error)}`);
          return { analyses: [], printed: "" };
        },
      );
      const verdict = checkRun(truth, reported, { ...form, window: form.windowOf?.(run) });
      const lacksResult =
        verdict.result !== "given" && (form.isLossy !== true || reported.printed === "");
      checked.push({ ...verdict, program: truth.program, form: form.name, lacksResult });
    }
    console.log(`  ${checked[0]?.form}: ${checked[0]?.longest}`);
    for (const line of problemLines(checked)) console.log(`  ${line}`);
    all.push(...checked);
  }
  const first = forms[0]?.name;
  console.log(`\nWidths of the times without a leader, and stated kinds, in the form "${first}":`);
  console.log(widthTable(all.filter(({ form }) => form === first)).join("\n"));
  console.log(`\n${formTable(all).join("\n")}`);
  return (
    hasTruth && all.every(({ lacksResult, mistakes }) => !lacksResult && mistakes.length === 0)
  );
}

/** Each problem once, with the forms that have it. The numbers are those of the first such form. */
function problemLines(checked: readonly CheckedRun[]): readonly string[] {
  const problems = checked.flatMap(({ form, result, lacksResult, mistakes }) => [
    ...(result === "given" || !lacksResult
      ? []
      : [{ form, key: result, text: resultTexts[result] }]),
    ...mistakes.map(({ kind, about = "the answer", text }) => {
      const key = `${kind.toUpperCase()}: ${about}`;
      return { form, key, text: `${key} ${text}` };
    }),
  ]);
  return [...Map.groupBy(problems, ({ key }) => key).values()].map((all) => {
    const text = all[0]?.text;
    const forms = [...new Set(all.map(({ form }) => form))];
    const others = checked.map(({ form }) => form).filter((form) => !forms.includes(form));
    if (others.length === 0) return `${text} [all forms]`;
    return `${text} [${others.length < forms.length ? `all but ${others.join(" ")}` : forms.join(" ")}]`;
  });
}

const resultTexts = { none: "no answer", doubted: "read without certainty" };

function widthTable(checked: readonly CheckedRun[]): readonly string[] {
  const ends = checked.flatMap(({ program, ends: all }) => all.map((end) => ({ ...end, program })));
  const rows = [...Map.groupBy(ends, ({ program, fault }) => `${program} ${fault}`)].map(
    ([name, all]) => {
      const kinds = [...Map.groupBy(all, ({ kind }) => kind)].map(
        ([kind, each]) => `${kind} ${each.length}`,
      );
      return [name, ...widthCells(all), kinds.join(", ")];
    },
  );
  const sorted = rows.toSorted(([one = ""], [other = ""]) => one.localeCompare(other));
  return alignColumns([["program and fault", ...widthHeads, "told as"], ...sorted]);
}

function formTable(checked: readonly CheckedRun[]): readonly string[] {
  const rowOf = (name: string, all: readonly CheckedRun[]) => {
    const mistakes = all.flatMap((each) => each.mistakes);
    const wide = mistakes.filter(({ kind }) => kind === "wide").length;
    const ends = all.flatMap((each) => each.ends);
    const counts = [
      all.length,
      all.filter(({ result }) => result === "none").length,
      all.filter(({ result }) => result === "doubted").length,
      mistakes.length - wide,
      wide,
      ends.filter(({ kind }) => kind === "unknown").length,
    ];
    return [name, ...counts.map(String), ...widthCells(ends)];
  };
  return alignColumns([
    ["form", "runs", "no answer", "doubted", "false", "too wide", "kind unknown", ...widthHeads],
    ...[...Map.groupBy(checked, ({ form }) => form.replace(/-n?\d+$/, ""))].map(([form, all]) =>
      rowOf(form, all),
    ),
    rowOf("all", checked),
  ]);
}

const widthHeads = ["ends", "no time", "open-ended", "median", "widest"];

function widthCells(ends: readonly CheckedEnd[]): readonly string[] {
  const widths = ends
    .flatMap(({ width }) => (typeof width === "number" ? width : []))
    .toSorted((one, other) => one - other);
  const count = (which: CheckedEnd["width"]) => ends.filter(({ width }) => width === which).length;
  const times = [widths[Math.floor(widths.length / 2)], widths.at(-1)];
  return [
    ...[ends.length, count("none"), count("open")].map(String),
    ...times.map((millis) => (millis === undefined ? "-" : `${(millis / 1000).toFixed(2)} s`)),
  ];
}
