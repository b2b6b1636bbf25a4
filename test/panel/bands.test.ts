/** Tests the one rule of the panel in Chromium: whatever the user does, no band changes its box and no node moves. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { runsFewerCases } from "../support/case-count.ts";
import { measureBands } from "./band-measures.ts";
import { faultsOnPage } from "./page-faults.ts";
import { PanelUser } from "./panel-user.ts";
import { serverOfPage } from "./server-of-page.ts";

const server = await serverOfPage("panel");

/** Beside the logs and Chat, a phone, half a laptop, a low editor, and a whole window. */
const sizes = [
  [373, 676],
  [390, 790],
  [718, 676],
  [1010, 420],
  [1270, 800],
] as const;
const moves = runsFewerCases ? 14 : 40;
const minPictureShare: Readonly<Record<number, number>> = { 3: 0.45, 5: 0.4 };

for (const [at, [width, height]] of sizes.entries()) {
  const counts = runsFewerCases ? [[3, 5, 9], [2], [7], [4], [1]][at] : [1, 2, 3, 4, 5, 6, 7, 8, 9];
  for (const nodes of counts ?? []) {
    test(`with ${nodes} nodes at ${width} × ${height}, nothing jumps, overlaps or is cut`, async (context) => {
      const preview = await server.open({ theme: "light", width, height, reducesMotion: true });
      const { page, errors } = preview;
      context.after(() => server.release(page));
      const user = await PanelUser.start(preview, nodes, 100 * at + nodes);
      const first = await measureBands(page);
      const share = (first.bands[".ring-region"]?.height ?? 0) / height;
      const minShare = width === 373 ? (minPictureShare[nodes] ?? 1 / 3) : 1 / 3;
      assert(share >= minShare, `the picture has ${share} of the height`);
      for (let move = 0; move < moves; move++) {
        await user.move();
        const now = await measureBands(page);
        assert.deepEqual(now.bands, first.bands, user.story);
        const { picture } = user;
        const groups = picture.facts.sides.map((side) => side.nodes);
        const ids = picture.members.map(({ id }) => id);
        const groupOf = (id = "") => groups.findIndex((group) => group.includes(id));
        const borders = ids.filter((id, place) => groupOf(id) !== groupOf(ids.at(place - 1)));
        // Only nodes whose group does not stand together may trade places.
        if (borders.length <= groups.length) assert.deepEqual(now.nodes, first.nodes, user.story);
        else assert.deepEqual(now.nodes.toSorted(), first.nodes.toSorted(), user.story);
        assert.deepEqual(await faultsOnPage(page), [], user.story);
      }
      await raiseStory(page, user);
      assert.deepEqual(errors, []);
    });
  }
}

/** The raised story takes room from the picture, and then keeps its box, too. */
async function raiseStory(page: Page, user: PanelUser): Promise<void> {
  if (!(await page.locator(".story-toggle").isVisible())) return;
  await user.click(".story-toggle");
  const { bands } = await measureBands(page);
  assert((bands[".story"]?.height ?? 0) >= 136);
  for (let move = 0; move < moves / 4; move++) {
    await user.move();
    assert.deepEqual((await measureBands(page)).bands, bands, user.story);
    assert.deepEqual(await faultsOnPage(page), [], user.story);
  }
}
