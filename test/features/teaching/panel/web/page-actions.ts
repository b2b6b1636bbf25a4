import type { Page } from "playwright-core";
import { runCommandLine } from "../../../../../src/entries/cli/command-line.ts";
import { siteFolder, type Tab } from "../../../../panel/web/site.ts";

export async function raftLab(...args: readonly string[]): Promise<string> {
  let printed = "";
  const print = (text: string) => void (printed += text);
  const version = () => Promise.reject(new Error("not asked for"));
  await runCommandLine(args, { out: print, err: print, version, programFolder: siteFolder });
  return printed;
}

export async function chooseInMenu(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: "More" }).click();
  await page.getByRole("banner").getByRole("button", { name }).click();
}

export async function drop({ page }: Tab, name: string, text: string): Promise<void> {
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    },
    { name, text },
  );
}

export function asksBeforeLeaving({ page }: Tab): Promise<boolean> {
  return page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
}
