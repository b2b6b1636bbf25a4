/** Tests the page of the panel in Chromium: it has no button for a command that its host lacks. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  decodePanelRequest,
  type HostLimits,
  type PanelPicture,
  type PanelUpdate,
  type SourceInfo,
} from "../../src/views/panel/index.ts";
import { hostSpecificCommands } from "../support/host-commands.ts";
import { loadSample, openSample, type Sample } from "../support/sample-pictures.ts";
import { actAndRespond, showSample, waitUntilDrawn, type Preview } from "./preview.ts";
import { serverOfPage } from "./server-of-page.ts";

interface Scene {
  readonly sample: string;
  readonly source?: Partial<SourceInfo>;
  readonly limits?: HostLimits;
  /** What the user clicks, to bring more buttons into the page. */
  readonly clicks?: readonly string[];
}

const ownNodes = { kind: "ownNodes", name: "my-raft", wire: "udp" } as const;
const scenes: readonly Scene[] = [
  { sample: "empty" },
  { sample: "empty", limits: { lacking: ["startCluster"] } },
  { sample: "fresh" },
  { sample: "fresh", clicks: [".details[aria-pressed=false]"] },
  { sample: "fresh", source: { state: "ended" } },
  { sample: "fresh", source: { about: ownNodes, isObserved: true } },
  { sample: "fresh", source: { about: ownNodes, isObserved: true, state: "ended" } },
  { sample: "scenario" },
  { sample: "tour-end" },
  { sample: "recorded", clicks: ["#tab-findings"] },
  { sample: "diagnosed", clicks: ["[data-fold=earlier]", ".variable.is-changed"] },
  { sample: "diagnosed", source: { diagnoses: [] } },
];

test("with every command, the page has a button for each of the host's own; without them, it has none", async () => {
  const server = await serverOfPage("panel");
  const { diagnoses = [] } = pictureOf(openSample("diagnosed", null).opened).source;
  const unexplained: Scene = { sample: "recorded", source: { diagnoses: diagnoses.slice(1) } };
  const askedWith = async (limits: HostLimits) => {
    const preview = await server.open({ theme: "dark", width: 1400, height: 900 });
    for (const [at, scene] of [...scenes, unexplained].entries()) {
      await pressEverything(
        preview,
        await sampleOf(scene, limits, `run ${at}`),
        scene.clicks ?? [],
      );
    }
    assert.deepEqual(preview.errors, []);
    const requests = (await preview.requests()).map(decodePanelRequest);
    await server.release(preview.page);
    const asked = new Set(requests.map((each) => each?.kind === "run" && each.command));
    return hostSpecificCommands.filter((command) => asked.has(command));
  };
  // Only notifications and the palette offer these.
  const withButton = hostSpecificCommands.filter(
    (each) => !["showOutput", "openRun"].includes(each),
  );
  assert.deepEqual(await askedWith({}), withButton);
  assert.deepEqual(await askedWith({ lacking: hostSpecificCommands }), []);
});

async function pressEverything(preview: Preview, sample: Sample, clicks: readonly string[]) {
  const { page } = preview;
  // The inspector must ask for the variables before the user can click one.
  if (clicks.length > 0) await showSample(preview, sample);
  else await preview.post(sample.opened).then(() => waitUntilDrawn(page));
  for (const selector of clicks) {
    await actAndRespond(preview, sample, () =>
      page.locator(selector).first().dispatchEvent("click"),
    );
  }
  await page.locator("main:not([hidden]) button:not([hidden])").evaluateAll((buttons) => {
    for (const button of buttons) button.dispatchEvent(new MouseEvent("click"));
  });
}

/** The sample as a host with these limits sends it. */
async function sampleOf(scene: Scene, limits: HostLimits, run: string): Promise<Sample> {
  const sample = await loadSample(scene.sample, null);
  if (sample.opened.kind === "closed")
    return { ...sample, opened: { ...sample.opened, ...scene.limits, ...limits } };
  const whole = pictureOf(sample.opened);
  const source = { ...whole.source, ...scene.source, ...limits };
  const picture = { ...whole, source };
  return { ...sample, opened: { kind: "opened", run, picture } };
}

function pictureOf(update: PanelUpdate): PanelPicture {
  return update.kind === "opened" ? update.picture : assert.fail();
}
