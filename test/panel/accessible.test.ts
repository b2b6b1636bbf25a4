/** Tests the page of the panel in Chromium: axe-core finds no fault, and every text has enough contrast. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Selection } from "../../src/views/panel/index.ts";
import { runsFewerCases } from "../support/case-count.ts";
import { loadSample, savedPageState } from "../support/sample-pictures.ts";
import { findAxeViolations } from "./axe.ts";
import { measureContrast } from "./contrast.ts";
import { showSample, waitUntilDrawn } from "./preview.ts";
import { followToRefusal } from "./refusal.ts";
import { serverOfPage } from "./server-of-page.ts";
import type { PreviewTheme } from "./themes.ts";

const themes = ["dark", "light", "hc-dark", "hc-light"] as const;
const wide = [[1400, 900]] as const;
const ends = [[400, 800], ...wide] as const;
const allSizes = [[400, 800], [800, 900], [1000, 800], ...wide] as const;
interface Look {
  readonly sample: string;
  readonly selection?: Selection;
  /** Selects a refused vote, so that the page shows what its request led to and why it was refused. */
  readonly isRefusal?: boolean;
  readonly showsDetails?: boolean;
  readonly sizes: readonly (readonly [number, number])[];
}
const looks: readonly Look[] = [
  { sample: "normal-live", sizes: allSizes },
  { sample: "normal", selection: { kind: "node", node: "n2" }, sizes: wide },
  {
    sample: "normal-past",
    selection: { kind: "entry", index: 8 },
    showsDetails: true,
    sizes: allSizes,
  },
  { sample: "normal-past", isRefusal: true, showsDetails: true, sizes: allSizes },
  { sample: "election", sizes: wide },
  { sample: "partition", selection: { kind: "entry", index: 9 }, sizes: wide },
  { sample: "partition", sizes: ends },
  {
    sample: "disturbed",
    selection: { kind: "link", from: "n1", to: "n2" },
    showsDetails: true,
    sizes: ends,
  },
  { sample: "finding", showsDetails: true, sizes: wide },
  { sample: "scenario-past", sizes: allSizes },
  { sample: "saved", sizes: ends },
  { sample: "recorded", selection: { kind: "entry", index: 2 }, sizes: ends },
  { sample: "played", sizes: ends },
  { sample: "recording", sizes: ends },
  { sample: "virtual-past", sizes: wide },
  {
    sample: "diagnosed",
    sizes: [
      [460, 670],
      [640, 700],
    ],
  },
  { sample: "tour", sizes: ends },
  { sample: "tour-question", sizes: wide },
  { sample: "tour-end", sizes: wide },
  { sample: "paper-answer", sizes: wide },
  { sample: "paper-with-cluster", sizes: ends },
  { sample: "branch", sizes: ends },
  { sample: "n25", showsDetails: true, sizes: wide },
  { sample: "n50", sizes: wide },
  { sample: "empty", sizes: allSizes },
];

/**
 * The minimum contrast of a text. WCAG 2.2 asks for 4.5; the high-contrast themes are for users who need 7
 * (§1.4.6).
 */
const minContrast = { dark: 4.5, light: 4.5, "hc-dark": 7, "hc-light": 7 };

/** These pages have few texts on purpose. */
const minTexts: Readonly<Record<string, number>> = { empty: 3, tour: 19 };

const server = await serverOfPage("panel");

/** Only the release scans every look in all its sizes and themes. The other runs take these in every theme. */
const colourful = new Set(["normal-live", "disturbed", "diagnosed", "tour"]);

for (const [index, look] of looks.entries()) {
  const { sample, selection = null, isRefusal = false, showsDetails = false } = look;
  // The looks take turns, so that narrow and wide pages are both scanned.
  const sizes = look.sizes.filter((_, at) => !runsFewerCases || at === index % look.sizes.length);
  const worn = runsFewerCases && !colourful.has(sample) ? (["dark"] as const) : themes;
  const selected = isRefusal ? "a refused request" : (selection?.kind ?? "nothing");
  test(`${sample}, with ${selected} selected, can be read by all: ${worn.join(", ")}`, async () => {
    const shown = await loadSample(sample, selection);
    const state = savedPageState(shown, selection);
    const preview = await server.open({
      theme: "dark",
      width: 1600,
      height: 900,
      state,
      showsDetails,
    });
    const { page, errors, wear } = preview;
    const wrong: string[] = [];
    // An open page goes on drawing, and would slow down all later tests.
    try {
      await showSample(preview, shown);
      if (selection !== null) {
        const chosen = ".log-table-picture .is-selected, .inspector .tab.is-chosen:not(#tab-node)";
        assert((await page.locator(chosen).count()) > 0, "nothing is selected");
      }
      if (isRefusal) await followToRefusal(preview, shown);
      for (const theme of worn) {
        await wear(theme);
        for (const [width, height] of sizes) {
          await page.setViewportSize({ width, height });
          await waitUntilDrawn(page);
          const at = `${theme}, ${width} × ${height}`;
          const faults = await faultsOn(page, theme, minTexts[sample] ?? 20);
          wrong.push(...faults.map((fault) => `${at}: ${fault}`));
        }
      }
      wrong.push(...errors);
      assert.deepEqual(wrong, []);
    } finally {
      await server.release(page);
    }
  });
}

/**
 * The accessibility faults of the page. Fails if the page has no more than `min` texts: then it was not
 * drawn.
 */
async function faultsOn(page: Page, theme: PreviewTheme, min: number): Promise<readonly string[]> {
  const { measured, faint } = await measureContrast(page, minContrast[theme]);
  assert(measured > min, `only ${measured} texts`);
  const overflow = await page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
  return [
    ...faint.map(({ text, element, ratio }) => {
      return `${element} “${text.trim()}” has ${ratio.toFixed(2)}`;
    }),
    ...(overflow > 0 ? ["the page is wider than its window"] : []),
    ...(await findAxeViolations(page, theme)),
  ];
}
