/** Moves through the tour or a lesson on the page, as its reader does. */
import type { Tab } from "./site.ts";

/** The last beat that the run has reached, from 0, and whether the run stands at it. */
export interface BeatStatus {
  readonly at: number;
  readonly isThere: boolean;
}

/** While the page's time stands still, no run reaches a beat by itself. So a second key always skips the way. */
export async function stopTime({ page }: Tab): Promise<void> {
  await page.evaluate(() => {
    const now = performance.now();
    performance.now = () => now;
  });
}

export async function releaseTime({ page }: Tab): Promise<void> {
  await page.evaluate(() => Reflect.deleteProperty(performance, "now"));
}

/** Waits until the page shows one of these statuses. It looks in every frame, because a locator is too slow. */
export function waitForBeatStatus(
  { panel }: Tab,
  ...wanted: readonly BeatStatus[]
): Promise<BeatStatus> {
  return panel.locator(".beat-foot").evaluate(async (foot, all) => {
    for (const end = Date.now() + 30_000; ; await new Promise(requestAnimationFrame)) {
      const at = Number.parseInt(foot.querySelector(".beat-count")?.textContent ?? "") - 1;
      const isThere = foot.querySelector(".is-passing") === null;
      if (all.some((each) => each.at === at && each.isThere === isThere)) return { at, isThere };
      if (Date.now() > end) throw new Error(JSON.stringify({ at, isThere, wanted: all }));
    }
  }, wanted);
}

export function atBeat(at: number): BeatStatus {
  return { at, isThere: true };
}

export function leavingBeat(at: number): BeatStatus {
  return { at, isThere: false };
}

/** Leaves a beat by `act`, and skips the way to the next one by a key. The time must stand still. */
export async function skipToNextBeat(
  tab: Tab,
  from: number,
  act: () => Promise<void>,
): Promise<void> {
  await act();
  const { isThere } = await waitForBeatStatus(tab, leavingBeat(from), atBeat(from + 1));
  if (isThere) return;
  await tab.page.keyboard.press("ArrowRight");
  await waitForBeatStatus(tab, atBeat(from + 1));
}

/** Presses a key as fast as possible, until the panel has an element with this selector. */
export async function pressUntil({ panel }: Tab, key: string, selector: string): Promise<void> {
  await panel.locator("body").evaluate(
    async (body, given) => {
      const press = () => new KeyboardEvent("keydown", { key: given.key, bubbles: true });
      for (const end = Date.now() + 30_000; body.querySelector(given.selector) === null;) {
        if (Date.now() > end) throw new Error(`${given.key} never leads to ${given.selector}`);
        body.dispatchEvent(press());
        await new Promise((next) => setTimeout(next));
      }
    },
    { key, selector },
  );
}
