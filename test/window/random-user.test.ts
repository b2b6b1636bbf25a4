/**
 * A random user of the installed VSIX, with VS Code's default settings on a small laptop. `--test-name-pattern "linux.*seed 7$"` plays one seed.
 */
import { after, before, suite, test } from "node:test";
import { repeatedTestOptions } from "../support/case-count.ts";
import { openWindow, version } from "../support/open-window.ts";
import type { Workbench } from "../support/workbench.ts";
import { notesFile, RandomUser } from "./random-user.ts";

const movesPerSeed = 10;

const windows = [
  { fileEvents: "linux", seeds: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] },
  { fileEvents: "mac", seeds: [11, 12, 13, 14, 15] },
  { fileEvents: "wsl", seeds: [16, 17, 18, 19, 20] },
] as const;

for (const { fileEvents, seeds } of windows) {
  const title = `a random user of VS Code ${version}, with the file events of ${fileEvents}`;
  suite(title, repeatedTestOptions(fileEvents !== "linux"), () => {
    let workbench: Workbench;
    before(async () => {
      const settings = { "security.workspace.trust.enabled": false };
      const laptop = { width: 1366, height: 768, fileEvents };
      const files = { [notesFile]: "" };
      workbench = await openWindow({ isNewUser: true, settings, files, ...laptop });
      // This version opens its Welcome page a second after the start, which would close the palette.
      if (version === "oldest")
        await workbench.page.locator(".getting-started-step:focus").waitFor({ timeout: 60_000 });
      await workbench.startCluster(3);
      await workbench.page
        .locator('.statusbar-item[aria-label*="is the leader"]')
        .waitFor({ timeout: 60_000 });
    });
    after(() => workbench.close());

    for (const seed of version === "newest" ? seeds : seeds.slice(0, 1)) {
      const name = `keeps tabs, focus and marks with ${fileEvents}, seed ${seed}`;
      test(name, repeatedTestOptions(seed !== 1), async (t) => {
        const user = new RandomUser(seed, workbench, fileEvents !== "wsl");
        try {
          await user.play(movesPerSeed);
        } catch (error) {
          await workbench.picture(`random-user-${seed}`);
          throw error;
        } finally {
          t.diagnostic(user.moves.join("; "));
        }
      });
    }
  });
}
