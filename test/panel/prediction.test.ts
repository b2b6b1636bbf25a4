/** Tests the question of a lesson in Chromium. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { lessonRun } from "../support/lesson-run.ts";
import type { Sample } from "../support/sample-pictures.ts";
import { faultsOf } from "./axe.ts";
import { answering, PreviewServer, showSample } from "./preview.ts";

let server: PreviewServer;
before(async () => {
  server = await PreviewServer.start();
});
after(() => server.stop());

const lesson = `title  A test
shows  The second node wins.
nodes  3
node   n2 timeout 50 ms
run 60 ms
ask "Who <b>wins</b>?" n1 n2
expect role leader on n2 within 1 s
answer n2 because "It asked first."`;

/** The page of a lesson that waits at its question. After a guess, it plays to its end at once. */
async function asked() {
  const { session, arrive } = await lessonRun(lesson);
  arrive();
  const sample: Sample = {
    opened: session.nextUpdate() ?? assert.fail(),
    answer: (requests) => {
      for (const each of requests) if (session.request(each)?.kind === "run") session.playOrPause();
      arrive();
      return session.nextUpdate();
    },
  };
  const preview = await server.open({ theme: "dark", width: 1000, height: 700 });
  await showSample(preview, sample);
  const { page } = preview;
  const head = async () => (await page.locator(".status-line").innerText()).replace(/\s+/g, " ");
  return { ...preview, head, act: (act: () => Promise<void>) => answering(preview, sample, act) };
}

test("the head asks and tells nothing else; a click on a node answers, and selects nothing", async () => {
  const { page, head, act } = await asked();
  assert.match(
    await head(),
    /^A test Who <b>wins<\/b>\? Click a node\. node1 node2 Skip The run waits/,
  );
  assert.deepEqual(await faultsOf(page, "dark"), []);
  await act(() => page.locator('.ring [data-node="n1"]').click());
  assert.match(
    await head(),
    /The second node wins\. Not quite: you guessed “node1”\. The answer is “node2”\. It asked first\./,
  );
  assert.equal(await page.locator(".ring .is-selected").count(), 0);
  await page.close();
});

test("the keyboard reaches the choices from Skip, and the end offers a way on to practise", async () => {
  const { page, head, act, requests } = await asked();
  assert.doesNotMatch(await head(), /Practise/);
  assert.equal(await page.locator(":focus").innerText(), "Skip");
  await page.keyboard.press("Shift+Tab");
  await act(() => page.keyboard.press("Enter"));
  assert.match(await head(), /You were right: “node2”\./);
  assert.equal(await page.locator("[aria-live] .prediction.is-right").count(), 1);
  await page.locator(".scenario-practise").click();
  assert.deepEqual((await requests()).at(-1), { kind: "run", command: "practise" });
  await page.close();
});
