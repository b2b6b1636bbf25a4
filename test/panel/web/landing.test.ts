/** Tests the landing page, which the site shows to a new visitor. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Locator } from "playwright-core";
import { atBeat, skipToNextBeat, stopTime, waitForBeatStatus } from "./beat-navigation.ts";
import { addressOf, visitor } from "./site.ts";

/** The words that are in sight, also those of a picture. */
function wordsIn(body: Locator): Promise<readonly string[]> {
  return body.evaluate((root) =>
    [...root.querySelectorAll(":not(.visually-hidden)")]
      .filter((element) => element.checkVisibility())
      .flatMap((element) => [...element.childNodes])
      .filter(({ nodeType }) => nodeType === Node.TEXT_NODE)
      .flatMap(({ textContent }) => textContent?.match(/\S*\w\S*/g) ?? []),
  );
}

test("a new visitor crashes the leader, takes each of the three ways, and later returns to the same beat", async (context) => {
  const open = await visitor(context, { isNew: true, reducedMotion: "reduce" });
  const address = addressOf("server");
  const tab = await open(address);
  const { page, panel, practice } = tab;
  // Two elections would take seconds.
  await page.evaluate(() => {
    const [now, start] = [performance.now.bind(performance), performance.now()];
    performance.now = () => start + 5 * (now() - start);
  });
  const content = (selector: string) => page.locator(selector).getAttribute("content");
  const description = await content('meta[name="description"]');
  assert.match(description ?? "", /Raft/);
  assert.equal(await content('meta[property="og:description"]'), description);
  assert.match((await content('meta[property="og:title"]')) ?? "", /Raft/);
  assert.equal(await content('meta[name="twitter:card"]'), "summary");
  await page.locator('link[rel="icon"]').evaluate((link: HTMLLinkElement) => {
    return Object.assign(new Image(), { src: link.href }).decode();
  });

  const leader = panel.locator(".sketch .is-leader");
  const first = await leader
    .filter({ has: panel.locator(".sketch-pointer") })
    .getAttribute("data-node");
  const words = [await wordsIn(page.locator("body")), await wordsIn(panel.locator("body"))].flat();
  assert(words.length > 20 && words.length <= 70, words.join(" "));
  await leader.getByRole("button").click();
  await panel.locator(`.sketch .is-down[data-node="${first}"]`).waitFor();
  await leader.waitFor();
  assert.equal(page.url(), address);

  const take = (way: string) =>
    page.locator(".door-ways").getByRole("button", { name: way }).click();
  const toDoor = async () => {
    await page.getByRole("button", { name: "More", exact: true }).click();
    await page.getByRole("button", { name: "Front Page" }).click();
    await page.waitForURL(address);
  };
  await take("Play with a cluster");
  await panel.locator(".ring [data-node]").nth(4).waitFor();
  await page.waitForURL(/seed=/);
  await toDoor();
  await take("Solve a puzzle");
  await practice.locator("button.move").first().waitFor();
  await page.waitForURL(/puzzle=/);
  await toDoor();
  await take("Take the tour");
  await page.waitForURL(/beat=1$/);
  await waitForBeatStatus(tab, atBeat(0));
  assert(await page.locator(".door-ways").isHidden());

  await stopTime(tab);
  await skipToNextBeat(tab, 0, () => page.keyboard.press("Space"));
  await page.waitForURL(/beat=2$/);
  await page.reload();
  await waitForBeatStatus(tab, atBeat(1));
  await waitForBeatStatus(await open(address), atBeat(1));
});
