import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { codicons } from "../../../tools/build/icon-font.ts";
import { addressOf, siteFolder, visitor } from "./site.ts";

test("the page has at most 700 KB, gzipped", async () => {
  const bytes = gzipSync(await readFile(join(siteFolder, "raft-lab.html"))).length;
  assert(bytes <= 700_000, `it has ${bytes} bytes`);
});

test("the page's own font draws each of its icons as the whole font does", async (context) => {
  const open = await visitor(context);
  const { page, panel } = await open(addressOf("disk"));
  await panel.locator(".ring .is-leader").waitFor();
  const font = await readFile(join(import.meta.dirname, "../../..", codicons, "codicon.ttf"));
  const icons = await page.evaluate(async (base64) => {
    document.fonts.add(await new FontFace("whole", `url(data:font/ttf;base64,${base64})`).load());
    await document.fonts.load("16px codicon");
    const drawn = (sign: string, family: string) => {
      const canvas = new OffscreenCanvas(32, 32).getContext("2d");
      if (canvas === null) throw new Error("there is no canvas");
      canvas.font = `32px ${family}`;
      canvas.fillText(sign, 0, 32);
      return canvas.getImageData(0, 0, 32, 32).data.join();
    };
    return [...document.styleSheets]
      .flatMap((sheet) => [...sheet.cssRules])
      .filter((rule) => rule instanceof CSSStyleRule)
      .filter(({ selectorText }) => /^\.codicon-(?!crown).*::before$/.test(selectorText))
      .map(({ selectorText, style }) => {
        const sign = style.content.slice(1, -1);
        return { selectorText, isSame: drawn(sign, "codicon") === drawn(sign, "whole") };
      });
  }, font.toString("base64"));
  assert(icons.length > 50, `only ${icons.length} icons`);
  assert.deepEqual(
    icons.filter(({ isSame }) => !isSame),
    [],
  );
});
