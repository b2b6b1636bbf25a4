import { execFile } from "node:child_process";
import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import type { Scene, SceneSource } from "./scenes.ts";

const released = join(import.meta.dirname, "../../released");

/** Writes the page of each scene into a folder, with the built command of a checkout. */
export class ScenePages {
  readonly #checkout: string;
  readonly #folder: string;
  readonly #addresses = new Map<Scene, Promise<string>>();

  constructor(checkout: string, folder: string) {
    this.#checkout = checkout;
    this.#folder = folder;
  }

  addressOf(scene: Scene): Promise<string> {
    const address = this.#addresses.get(scene) ?? this.#write(scene);
    this.#addresses.set(scene, address);
    return address;
  }

  async #write({ name, source, link, stored: given }: Scene): Promise<string> {
    await mkdir(this.#folder, { recursive: true });
    const file = join(this.#folder, `${name}.html`);
    const stored = { "raftLab.prefersDetails": "false", ...given };
    // The page's policy allows only its own scripts, but it does not apply to a script before it.
    const script = `<script>(${makeRepeatable.toString()})(${JSON.stringify(stored)})</script>`;
    const page = await this.#pageOf(source, file);
    await writeFile(file, page.replace("<head>", `<head><meta charset="utf-8">${script}`));
    return pathToFileURL(file).href + (link === undefined ? "" : `#${link}`);
  }

  async #pageOf(source: SceneSource, file: string): Promise<string> {
    if (source.kind === "page") return readFile(join(this.#checkout, "dist/raft-lab.html"), "utf8");
    const copy = join(`${file}.source`, source.path);
    await cp(join(released, source.path), copy, { recursive: true });
    const command = join(this.#checkout, "dist/raft-lab.cjs");
    const words = [source.kind === "run" ? "page" : "report", copy, "--out", file];
    await promisify(execFile)(process.execPath, [command, ...words]);
    const written = await readFile(file, "utf8");
    return source.kind === "run" ? written : pageOfFigures(written);
  }
}

/** A report has its figures as images. Here they are elements, so that their texts can be read and measured. */
function pageOfFigures(report: string): string {
  const images = [...report.matchAll(/src="data:image\/svg\+xml;base64,([^"]*)"/g)];
  const figures = images.map(([, data = ""]) => Buffer.from(data, "base64").toString());
  const body = figures.map((svg) => `<figure style="margin: 8px">${svg}</figure>`).join("");
  return `<!DOCTYPE html><html><head></head><body style="display: flex; flex-wrap: wrap">${body}`;
}

/** Runs in the page, before its scripts. No clock moves, and the browser remembers no earlier scene. */
function makeRepeatable(stored: Readonly<Record<string, string>>): void {
  performance.now = () => 0;
  const stopClockOfFrame = ({ target }: Event) => {
    if (target instanceof HTMLIFrameElement && target.contentWindow !== null)
      target.contentWindow.performance.now = () => 0;
  };
  document.addEventListener("load", stopClockOfFrame, { capture: true });
  const memory = new Map(Object.entries(stored));
  Storage.prototype.getItem = (key) => memory.get(key) ?? null;
  Storage.prototype.setItem = (key, value) => void memory.set(key, value);
}
