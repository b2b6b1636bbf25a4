import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import type { TestContext } from "node:test";

/** Release 0.2.0 wrote this report about files of raftos, with the name Ann. */
export const releasedReport = readFileSync(
  join(import.meta.dirname, "../../../fixtures/reports/release-0.2.0.html"),
  "utf8",
);

/** That report without its policy, and with many ways to run a script or to load something from `address`. */
export function hostileReport(address: string): string {
  const script = `document.title = 'ran'; fetch('${address}/script')`;
  const added = [
    `<script>${script}</script>`,
    `<img src="${address}/img" srcset="${address}/set" onerror="${script}">`,
    `<IMG/SRC='${address}/odd'/onerror="${script}">`,
    `<p style="background: url(${address}/style)" onclick="${script}">text</p>`,
    `<style>@import "${address}/import";</style><link rel="prefetch" href="${address}/link">`,
    `<meta http-equiv="refresh" content="0; url=${address}/refresh">`,
    `<iframe src="${address}/frame"></iframe><object data="${address}/object"></object>`,
    `<svg onload="${script}"><image href="${address}/svg"/></svg>`,
    `<form action="${address}/form"><a href="${address}/a">link</a></form>`,
    `<p aria-label='"><img src=x onerror="${script}">'><<x>img src="${address}/split"></p>`,
  ];
  return releasedReport
    .replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, "")
    .replace("</header>", `</header>${added.join("\n")}`);
}

/** A server on this computer that notes what it is asked for. It ends with the test. */
export async function countingServer(context: TestContext) {
  const asked: string[] = [];
  const server = createServer((request, response) => {
    asked.push(request.url ?? "");
    response.end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  context.after(() => server.close().closeAllConnections());
  const address = server.address();
  return { asked, address: `http://127.0.0.1:${typeof address === "object" ? address?.port : 0}` };
}
