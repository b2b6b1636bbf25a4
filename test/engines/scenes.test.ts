/** Every scene is whole in Firefox and WebKit, on every screen. test/panel/scenes does the same in Chromium. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, suite, test } from "node:test";
import { root } from "../../tools/setup/npm.mjs";
import { assertWhole } from "../panel/scenes/assert-whole.ts";
import { ScenePages } from "../panel/scenes/scene-pages.ts";
import { scenes, screensOf } from "../panel/scenes/scenes.ts";
import { engines } from "./engines.ts";
import { WebDriver } from "./web-driver.ts";

/** One WebKit for all scenes keeps 4 GB of earlier pages, and may crash. But Firefox is slow after each start. */
const scenesPerBrowser = 10;

const folder = await mkdtemp(join(tmpdir(), "raft-lab-scenes-"));
const pages = new ScenePages(root, folder);
after(() => rm(folder, { recursive: true, maxRetries: 5 }));

for (const engine of engines.filter(({ name }) => name !== "Chromium")) {
  suite(engine.name, () => {
    let window: WebDriver | undefined;
    after(() => window?.close());

    for (const [at, scene] of scenes.entries()) {
      test(`the scene ${scene.name} is whole`, async () => {
        if (at % scenesPerBrowser === 0) {
          await window?.close();
          window = undefined;
        }
        window ??= await WebDriver.start(engine, await mkdtemp(join(folder, "home-")));
        await assertWhole(scene, screensOf(scene), { engine: engine.name, window, pages });
      });
    }
  });
}
