/** Tests the question of a lesson in Chromium. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { lessonRun, lessonText } from "../support/lesson-run.ts";
import type { Sample } from "../support/sample-pictures.ts";
import { faultsOf } from "./axe.ts";
import { answering, drawn, PreviewServer, showSample } from "./preview.ts";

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
    /^A test Who <b>wins<\/b>\? Click a node\. node1 node2 Skip the Question The run waits/,
  );
  assert.deepEqual(await faultsOf(page, "dark"), []);
  await act(() => page.locator('.ring [data-node="n1"]').click());
  assert.match(
    await head(),
    /Not quite: you guessed “node1”\. The answer is “node2”\. It asked first\. The second node wins\./,
  );
  assert.equal(await page.locator(".ring .is-selected").count(), 0);
  await page.close();
});

test("the keyboard reaches the choices from the question, and the end offers a way on to practise", async () => {
  const { page, head, act, requests } = await asked();
  assert.doesNotMatch(await head(), /Practise/);
  assert.equal(await page.locator(".prediction:focus").count(), 1);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await act(() => page.keyboard.press("Enter"));
  assert.match(await head(), /You were right: “node2”\./);
  assert.equal(await page.locator("[aria-live] .prediction.is-right").count(), 1);
  await page.locator(".scenario-practise").click();
  assert.deepEqual((await requests()).at(-1), { kind: "run", command: "practise" });
  await page.close();
});

test("the picture stays in place from the start of a lesson to its answer, and is not squeezed", async () => {
  const { session, arrive } = await lessonRun(lessonText("figure-8"));
  const preview = await server.open({ theme: "light", width: 666, height: 666 });
  const { page, tell } = preview;
  const look = async () => {
    await tell(session.nextUpdate() ?? assert.fail());
    await drawn(page);
    const box = await page.locator(".ring-region").boundingBox();
    return { box, words: await page.locator(".scenario-story").innerText() };
  };
  const start = await look();
  assert.match(start.words, /^\(a\) node1 /);
  assert((start.box?.height ?? 0) > 300);
  assert.doesNotMatch((await page.locator(".ring-region").textContent()) ?? "", /left|\d ms/);
  arrive();
  const question = await look();
  assert.match(question.words, /^Entry 2.*overwrite it$/s);
  session.playOrPause();
  arrive();
  const end = await look();
  assert.match(end.words, /The answer is.*Two leaders take turns/s);
  assert.deepEqual([question.box, end.box], [start.box, start.box]);
  await page.close();
});

test("Skip is no choice, and leads to the answer without a guess", async () => {
  const { page, head, act } = await asked();
  assert.equal(await page.locator(".prediction .prediction-skip").count(), 0);
  await act(() => page.locator(".prediction-skip").click());
  assert.match(await head(), /wins<\/b>\? The answer is “node2”\./);
  await page.close();
});
