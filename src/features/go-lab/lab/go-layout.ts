import { homedir } from "node:os";
import { basename, delimiter, dirname, join, sep } from "node:path";
import { goFileText } from "./go-package.ts";

/** How Go finds the packages of a lab. The editions before 2021 have no go.mod, and many copies lost it. */
export interface GoLayout {
  /** The Go version that go.mod asks for, such as `1.22`. Without go.mod, the first one with overlays. */
  readonly minimumGo: string;
  /** Environment variables without which Go does not find the packages. */
  readonly environment: Readonly<Record<string, string>>;
  /** The text of a go.mod that the lab lacks. Go gets it through the overlay. */
  readonly goMod?: string;
}

export const minGoVersionForOverlays = "1.16";

/**
 * The layout of the lab in `root`, whose tests are in `folder`. `module` is the part before `/labrpc` in its
 * imports. Undefined if Go cannot find the packages by these imports.
 */
export async function layoutOf(
  root: string,
  folder: string,
  module: string,
): Promise<GoLayout | undefined> {
  const minimumGo = minGoVersionForOverlays;
  const goPath = (process.env["GOPATH"] ?? "").split(delimiter).filter((path) => path !== "");
  if (goPath.length === 0) goPath.push(join(homedir(), "go"));
  if (module.startsWith("..")) {
    // Go refuses an import such as "../labrpc" in a package that lies inside GOPATH.
    const others = goPath.filter((path) => !folder.startsWith(join(path, "src") + sep));
    const GOPATH = others.join(delimiter) || join(root, "no-gopath");
    return { minimumGo, environment: { GO111MODULE: "off", GOPATH } };
  }
  const goMod = await goModAbove(folder);
  const name = /^module\s+"?([^\s"]+)/m.exec(goMod)?.[1];
  if (`${module}/`.startsWith(`${name}/`) || /^replace\b/m.test(goMod)) {
    const asked = /^go\s+(\d+\.\d+(?:\.\d+)?)/m.exec(goMod)?.[1];
    return { minimumGo: asked ?? minimumGo, environment: {} };
  }
  if (module !== "") {
    // Without a module, Go compiles the language of 1.21. An older Go accepts this line, too.
    const environment = { GO111MODULE: "on" };
    return { minimumGo, environment, goMod: `module ${module}\n\ngo 1.21\n` };
  }
  if (basename(root) !== "src") return undefined;
  const GOPATH = [dirname(root), ...goPath].join(delimiter);
  return { minimumGo, environment: { GO111MODULE: "off", GOPATH } };
}

async function goModAbove(folder: string): Promise<string> {
  for (let at = folder; ; at = dirname(at)) {
    const text = await goFileText(join(at, "go.mod"));
    if (text !== "" || dirname(at) === at) return text;
  }
}
