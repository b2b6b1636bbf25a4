import assert from "node:assert/strict";
import { test } from "node:test";
import { openWindow } from "../../../support/open-window.ts";
import { fullMarks, prefixed } from "../support/class-fixtures.ts";

test("the reasons open their files in one group below the marks, at their full width", async (t) => {
  const changed = (port: number) => ({
    ...fullMarks,
    [`127.0.0.1_${port}.log`]: '{"term": 1, "command": {"x": 2}}\n',
  });
  const all = { ...prefixed("oak/", changed(8001)), ...prefixed("elm/", changed(8002)) };
  const files = Object.fromEntries(Object.entries(all).map(([path, text]) => [path, String(text)]));
  const workbench = await openWindow({ files, width: 1366, height: 768 });
  t.after(() => workbench.close());
  await workbench.palette("Raft Lab: Mark a Class");
  await workbench.page.locator(".quick-input-widget").getByRole("button", { name: "Mark" }).click();
  const marks = await workbench.marks();
  const groups = workbench.page.locator(".editor-group-container");
  const before = await groups.boundingBox();
  for (const [name, port] of [
    ["oak", 8001],
    ["elm", 8002],
  ] as const) {
    await marks.locator(".row", { hasText: name }).locator(".link").first().click();
    await workbench.page.locator(".tab", { hasText: `${port}.log` }).waitFor();
    await workbench.picture("marks-reason");
    const boxes = await Promise.all((await groups.all()).map((group) => group.boundingBox()));
    assert.deepEqual(
      boxes.map((box) => box?.width),
      [before?.width, before?.width],
    );
  }
});
