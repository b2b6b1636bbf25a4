/** Drives the system's own browsers by WebDriver. Playwright needs builds of its own for Firefox and WebKit. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { join } from "node:path";
import { until } from "../support/until.ts";

export interface Engine {
  readonly name: string;
  /** The program that speaks WebDriver. */
  readonly driver: string;
  /** The folder of its downloads, as a path from `home`. */
  readonly downloads: string;
  readonly capabilities: (home: string) => object;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The start of a script: the page's document and those of all its frames, each with its position in the window. */
const withFrames = `
  const framesIn = (page, x, y) => [
    { page, x, y },
    ...[...page.querySelectorAll("iframe")].flatMap((frame) => {
      const box = frame.getBoundingClientRect();
      if (frame.contentDocument === null || box.width === 0) return [];
      return framesIn(frame.contentDocument, x + box.x, y + box.y);
    }),
  ];
  const frames = framesIn(document, 0, 0);`;

const middleOfElement = `${withFrames}
  const [selector, text] = arguments;
  for (const { page, x, y } of frames) {
    for (const element of page.querySelectorAll(selector)) {
      if (!element.textContent.includes(text) || element.getClientRects().length === 0) continue;
      element.scrollIntoView({ block: "nearest" });
      const box = element.getBoundingClientRect();
      return { x: Math.round(x + box.x + box.width / 2), y: Math.round(y + box.y + box.height / 2) };
    }
  }
  return null;`;

export const enterKey = "\uE007";

/** A browser with a new profile, on a screen of its own. */
export class WebDriver {
  readonly #session: string;
  readonly #end: () => Promise<void>;

  private constructor(session: string, end: () => Promise<void>) {
    this.#session = session;
    this.#end = end;
  }

  static async start({ driver, capabilities }: Engine, home: string): Promise<WebDriver> {
    const port = await freePort();
    // The guard ends the screen, the driver and the browser when its input closes, also if we are killed.
    const guard = join(import.meta.dirname, "../../tools/start/guard.mjs");
    const screen = ["xvfb-run", "--auto-servernum", "--server-args=-screen 0 1400x1000x24"];
    const child = spawn(process.execPath, [guard, ...screen, driver, `--port=${port}`], {
      detached: true,
      stdio: ["pipe", "ignore", "ignore"],
      env: {
        PATH: process.env["PATH"],
        HOME: home,
        TMPDIR: home,
        WEBKIT_DISABLE_COMPOSITING_MODE: "1",
      },
    });
    const closed = once(child, "close");
    const end = async () => {
      child.stdin.end();
      await closed;
    };
    try {
      const address = `http://127.0.0.1:${port}`;
      await until(`${driver} to listen`, () => fetch(`${address}/status`).catch(() => undefined));
      const wanted = { capabilities: { alwaysMatch: capabilities(home) } };
      const { sessionId } = await post<{ sessionId: string }>(`${address}/session`, wanted);
      return new WebDriver(`${address}/session/${sessionId}`, end);
    } catch (error) {
      await end();
      throw error;
    }
  }

  async close(): Promise<void> {
    try {
      await fetch(this.#session, { method: "DELETE" });
    } finally {
      await this.#end();
    }
  }

  /** Loads the page anew, also if only the end of its address differs. */
  async open(address: string): Promise<void> {
    for (const url of ["about:blank", address]) await post(`${this.#session}/url`, { url });
  }

  /** Waits until an element with this text is shown in any frame, and has stopped moving. Returns its middle. */
  find(selector: string, text = ""): Promise<Point> {
    let before: Point | null = null;
    return until(
      `${selector} ${text}`,
      async () => {
        const now = await this.#run<Point | null>(middleOfElement, selector, text);
        if (now !== null && now.x === before?.x && now.y === before.y) return now;
        before = now;
        return undefined;
      },
      30,
    );
  }

  async has(selector: string, text: string): Promise<boolean> {
    return (await this.#run(middleOfElement, selector, text)) !== null;
  }

  selectedText(): Promise<string> {
    return this.#run(
      `${withFrames} return frames.map(({ page }) => page.getSelection()).join("");`,
    );
  }

  async click(selector: string, text = ""): Promise<void> {
    await this.drag(await this.find(selector, text));
  }

  async drag(from: Point, ...way: readonly Point[]): Promise<void> {
    const actions = [
      { type: "pointerMove", ...from },
      { type: "pointerDown", button: 0 },
      ...way.map((point) => ({ type: "pointerMove", duration: 100, ...point })),
      { type: "pointerUp", button: 0 },
    ];
    await post(`${this.#session}/actions`, {
      actions: [{ type: "pointer", id: "mouse", actions }],
    });
  }

  async type(text: string): Promise<void> {
    const actions = text.split("").flatMap((value) => [
      { type: "keyDown", value },
      { type: "keyUp", value },
    ]);
    await post(`${this.#session}/actions`, { actions: [{ type: "key", id: "keys", actions }] });
  }

  #run<Value>(script: string, ...args: readonly string[]): Promise<Value> {
    return post(`${this.#session}/execute/sync`, { script, args });
  }
}

async function post<Value>(address: string, body: object): Promise<Value> {
  const response = await fetch(address, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(120_000),
  });
  const text = await response.text();
  assert(response.ok, `${address}: ${text}`);
  return JSON.parse(text).value;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  await once(server.close(), "close");
  assert(address !== null && typeof address === "object");
  return address.port;
}
