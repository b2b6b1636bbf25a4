// The nearest tsconfig.json leaves this file out, because it uses a page. So lint needs this line.
/// <reference types="node" />
/**
 * `npm run bench -- panel [--json FILE]`: measures how long the panel works for a frame, and how
 * much the host sends to it.
 *
 * The panel runs in Chromium with software drawing, at device scale 1. Frames a second depend on
 * how busy the machine is, so the goals are for the CPU time of script and layout. Exits with
 * code 1 if a goal is missed by more than a busy machine explains.
 */
import { writeFile } from "node:fs/promises";
import { parseArgs } from "node:util";
import { figuresLine } from "../tools/fuzz/figures.ts";
import { measureSampleFrames } from "../test/panel/frames.ts";
import { PreviewServer } from "../test/panel/preview.ts";
import { SampleCluster } from "../test/support/sample-pictures.ts";

/** Milliseconds of script and layout in a frame. */
const goals = [
  { sample: "normal", messages: 20, millis: 4 },
  { sample: "n25", messages: 200, millis: 6 },
] as const;
/**
 * A time up to this many times the goal still counts as met. A busy machine empties the CPU's
 * caches, which costs CPU time, too.
 */
const allowance = 1.5;
/**
 * The maximum number of bytes that the host may send to a panel in a second, with five nodes and five commands a
 * second.
 */
const maxBytes = 250_000;

const { values } = parseArgs({ options: { json: { type: "string" } } });
const figures: Record<string, number> = {};
const broken: string[] = [];

const server = await PreviewServer.start();
try {
  for (const { sample, messages, millis } of goals) {
    const { nodes, meanMillis, framesPerSecond } = await measureSampleFrames(
      server,
      sample,
      messages,
    );
    printFigure(`panel_${nodes}_${messages}_millis`, meanMillis);
    printFigure(`panel_${nodes}_${messages}_frames`, framesPerSecond);
    if (meanMillis > millis * allowance) {
      broken.push(`${nodes} nodes, ${messages} messages: ${meanMillis.toFixed(1)} ms a frame`);
    }
  }
} finally {
  await server.stop();
}
for (const { commands, name } of [
  { commands: 0, name: "panel_bytes_idle" },
  { commands: 5, name: "panel_bytes_5_commands" },
]) {
  const bytes = bytesASecond(commands);
  printFigure(name, bytes);
  if (bytes > maxBytes) broken.push(`${name}: ${bytes} bytes a second`);
}
for (const what of broken) console.log(`DOES NOT HOLD: ${what}`);
if (values.json !== undefined) {
  await writeFile(values.json, `${JSON.stringify({ ...figures, broken }, undefined, 2)}\n`);
}
console.log(figuresLine(figures));
process.exitCode = broken.length === 0 ? 0 : 1;

/**
 * How many bytes a second the host sends for a cluster of five nodes. Measured over half a minute,
 * with thirty updates a second.
 */
function bytesASecond(commands: number): number {
  const cluster = new SampleCluster(5, 7);
  cluster.elect();
  cluster.session.nextUpdate();
  const [seconds, updates] = [30, 30];
  let bytes = 0;
  for (let turn = 0; turn < seconds * updates; turn++) {
    if (commands > 0 && turn % (updates / commands) === 0) cluster.submit(1, 0);
    cluster.run(1000 / updates);
    const update = cluster.session.nextUpdate();
    if (update !== undefined) bytes += JSON.stringify(update).length;
  }
  return bytes / seconds;
}

function printFigure(name: string, value: number): void {
  const rounded = value >= 100 ? Math.round(value) : Math.round(value * 100) / 100;
  figures[name] = rounded;
  console.log(`  ${name.padEnd(32)} ${rounded}`);
}
