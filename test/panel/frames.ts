import type { FlightPicture, PanelPicture, PanelUpdate } from "../../src/views/panel/index.ts";
import { openSample } from "../support/sample-pictures.ts";
import { liveSource } from "../support/sources.ts";
import type { PreviewServer } from "./preview.ts";

/** How smoothly a page draws while everything moves. */
export interface FrameStats {
  readonly nodes: number;
  readonly messages: number;
  /**
   * The time for script, style and layout in each frame, in milliseconds. Painting is not part of it,
   * because the browser does it elsewhere.
   */
  readonly meanMillis: number;
  readonly framesPerSecond: number;
}

const measuredMillis = 4000;

/** Measures the two sizes of cluster for which there is a goal. Returns one line for each. */
export async function measureFrames(server: PreviewServer): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const [sample, messages] of [
    ["normal", 20],
    ["n25", 200],
  ] as const) {
    const { nodes, meanMillis, framesPerSecond } = await measureSampleFrames(
      server,
      sample,
      messages,
    );
    lines.push(
      `${nodes} nodes, ${messages} messages: ${meanMillis.toFixed(2)} ms script and layout a frame, ` +
        `${framesPerSecond.toFixed(1)} frames a second`,
    );
  }
  return lines;
}

/** Runs the cluster of a sample, with `messages` messages on their way all the time. */
export async function measureSampleFrames(
  server: PreviewServer,
  sample: string,
  messages: number,
): Promise<FrameStats> {
  const { page, post } = await server.open({ theme: "dark", width: 1400, height: 900 });
  const { opened } = openSample(sample, null);
  if (opened.kind !== "opened") throw new Error(`${sample} shows no cluster`);
  const picture = busy(opened.picture, messages);
  await post({ ...opened, picture });
  await page.waitForTimeout(1500);
  const session = await page.context().newCDPSession(page);
  // Measures CPU time, so that other work on the machine does not count.
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const read = async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    const of = (name: string) => metrics.find((metric) => metric.name === name)?.value ?? 0;
    return (of("ScriptDuration") + of("LayoutDuration") + of("RecalcStyleDuration")) * 1000;
  };
  await page.evaluate(() => {
    const counter = { frames: 0 };
    Reflect.set(globalThis, "counter", counter);
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (draw) => {
      counter.frames++;
      return request(draw);
    };
    // Without a user, the page would draw only for updates.
    setInterval(() => dispatchEvent(new Event("pointermove")), 1000);
  });
  const frames = () => page.evaluate((): number => Reflect.get(globalThis, "counter").frames);
  const start = { spent: await read(), frames: await frames(), at: performance.now() };
  let time = picture.clock.time;
  // Like the host, sends the time and one changed node thirty times a second.
  while (performance.now() - start.at < measuredMillis) {
    await post(step(picture, (time = picture.clock.time + performance.now() - start.at)));
    await page.waitForTimeout(33);
  }
  const spent = (await read()) - start.spent;
  const drawn = (await frames()) - start.frames;
  const seconds = (performance.now() - start.at) / 1000;
  await page.close();
  if (time === picture.clock.time) throw new Error("time stood still");
  return {
    nodes: picture.nodes.length,
    messages,
    meanMillis: spent / drawn,
    framesPerSecond: drawn / seconds,
  };
}

/** The same cluster, live, with `count` messages that stay on their way during the whole measurement. */
function busy(picture: PanelPicture, count: number): PanelPicture {
  const ids = picture.members.map(({ id }) => id);
  const { time } = picture.clock;
  const flights = Array.from({ length: count }, (_, at): FlightPicture => {
    const [from, to] = [ids[at % ids.length] ?? "", ids[(at * 7 + 1) % ids.length] ?? ""];
    return {
      id: at + 1_000_000,
      kind: at % 2 === 0 ? "AppendEntries" : "AppendEntriesReply",
      from,
      to: to === from ? (ids[(at + 1) % ids.length] ?? "") : to,
      term: 1 + (at % 6),
      success: at % 2 === 0 ? null : true,
      entries: at % 3,
      label: "prev 12/t3, 13 to 14",
      sent: time - 500 - at,
      arrival: time + measuredMillis * 3,
      end: null,
    };
  });
  const clock = { ...picture.clock, runs: true, speed: 1 };
  return { ...picture, source: liveSource, clock, flights };
}

function step({ clock, nodes }: PanelPicture, time: number): PanelUpdate {
  const node = nodes[Math.floor(time / 33) % nodes.length];
  const changed = node === undefined ? [] : [{ ...node, electionDeadline: time + 2000 }];
  const change = { clock: { ...clock, time, end: time }, nodes: changed };
  return { kind: "changed", change };
}
