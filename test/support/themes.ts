import * as vscode from "vscode";
import { hasWindow, resize, screenshot } from "./window-control.ts";

/**
 * Takes a picture of the window in every theme, and one in each of these widths, for people to look at. Each
 * change of the theme costs seconds, so this does nothing without the flag `--themes` of test/vscode/run.ts.
 */
export async function picturesInThemes(
  name: string,
  widths: readonly number[] = [],
): Promise<void> {
  if (!hasWindow || process.env["RAFT_LAB_THEMES"] === undefined) return;
  for (const theme of themeNames) {
    await wear(theme);
    await screenshot(`${name}-${theme}`);
  }
  const settings = vscode.workspace.getConfiguration("workbench");
  await settings.update("colorTheme", undefined, vscode.ConfigurationTarget.Global);
  for (const width of widths) {
    await resize(width, 800);
    await new Promise((resolve) => setTimeout(resolve, 500));
    await screenshot(`${name}-${width}`);
  }
  await resize(1280, 800);
}

type ThemeName = "dark" | "light" | "high-contrast" | "high-contrast-light";

/**
 * The possible names of each theme. The first name that this version of VS Code knows is the theme's id.
 */
const ids: Readonly<Record<ThemeName, readonly string[]>> = {
  light: ["Light Modern", "Default Light Modern"],
  "high-contrast": ["Default High Contrast"],
  "high-contrast-light": ["Default High Contrast Light"],
  dark: ["Dark Modern", "Default Dark Modern"],
};

const themeNames: readonly ThemeName[] = ["light", "high-contrast", "high-contrast-light", "dark"];

/** Changes the theme of the window, and waits a moment until it is drawn. */
async function wear(theme: ThemeName): Promise<void> {
  const known = JSON.stringify(
    vscode.extensions.getExtension("vscode.theme-defaults")?.packageJSON,
  );
  const id = ids[theme].find((each) => known.includes(JSON.stringify(each)));
  if (id === undefined) throw new Error(`this VS Code has no theme ${ids[theme].join(" or ")}`);
  const settings = vscode.workspace.getConfiguration("workbench");
  await settings.update("colorTheme", id, vscode.ConfigurationTarget.Global);
  await new Promise((resolve) => setTimeout(resolve, 700));
}
