import { after } from "node:test";
import { PreviewServer, type PageName } from "./preview.ts";

const servers = new Map<PageName, PreviewServer>();

after(() => Promise.all([...servers.values()].map((server) => server.stop())));

/**
 * The server and the browser of a page. All test files of one process share them, because each start takes
 * seconds. So a test must release its pages: an open page goes on drawing, and slows down all later tests.
 */
export async function serverOfPage(name: PageName): Promise<PreviewServer> {
  const server = servers.get(name) ?? (await PreviewServer.start(name));
  servers.set(name, server);
  return server;
}
