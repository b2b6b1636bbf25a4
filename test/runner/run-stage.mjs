import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { execute } from "./execute.mjs";
import { mergeReports, parseReport, stageVerdict } from "./stage-verdict.mjs";
import { reportsFolder, slowestOf } from "./summary.mjs";
import { shardsOf } from "./test-files.mjs";

/** @typedef {import("./stages.mjs").Stage} Stage */

/**
 * Runs the processes of a stage, and reads their reports.
 *
 * @param {Stage} stage
 * @returns {Promise<import("./stage-verdict.mjs").Verdict>}
 */
export async function runStage(stage, folder = reportsFolder) {
  const retriesFile = join(folder, `${stage.name.replaceAll(":", "-")}.retries.txt`);
  await rm(retriesFile, { force: true });
  const environment = {
    ...stage.environment,
    // A test that needs a second try appends a line with the reason.
    RAFT_LAB_RETRIES: retriesFile,
    // test/support/entry-points.ts reads this.
    RAFT_LAB_BUILT: stage.after?.includes("build") ? "1" : "",
  };
  const ended = await Promise.all(
    shardStage({ ...stage, environment }).map((shard) => runProcess(shard, folder)),
  );
  const code = ended.find((each) => each.code !== 0)?.code ?? 0;
  const retries = (await textOf(retriesFile)).split(/\r?\n/).filter((line) => line !== "");
  if (stage.report === undefined) {
    return { passed: code === 0 ? 1 : 0, failed: code === 0 ? 0 : 1, retries };
  }
  const report = mergeReports(ended.map(({ text }) => parseReport(text)));
  const { failures, times } = report;
  return { ...stageVerdict(report, code), failures, retries, slowest: slowestOf(times) };
}

/**
 * @param {Stage} stage
 * @returns {readonly Stage[]} one for each process
 */
function shardStage(stage) {
  const { name, files = [], processes = 1, report } = stage;
  if (processes === 1 || report === undefined) return [stage];
  return shardsOf(files, processes).map((shard, at, all) => ({
    ...stage,
    name: `${name} ${at + 1}/${all.length}`,
    files: shard,
    report: report.replace(/\.tap$/, `-${at + 1}.tap`),
  }));
}

/**
 * @param {Stage} stage
 * @param {string} folder
 */
async function runProcess(stage, folder) {
  if (stage.report === undefined) return { code: await execute(stage), text: "" };
  const file = join(folder, stage.report);
  await rm(file, { force: true });
  const reporters = [
    ...["spec", "tap"].map((reporter) => `--test-reporter=${reporter}`),
    ...["stdout", file].map((to) => `--test-reporter-destination=${to}`),
  ];
  const parameters = [...(file.endsWith(".tap") ? reporters : []), ...stage.parameters];
  return { code: await execute({ ...stage, parameters }), text: await textOf(file) };
}

/** @param {string} file */
async function textOf(file) {
  return existsSync(file) ? readFile(file, "utf8") : "";
}
