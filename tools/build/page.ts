/** `npm run page` writes `raft-lab.html`. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { webPage } from "./web-page.ts";

const page = await webPage();
await writeFile(join(import.meta.dirname, "../..", "raft-lab.html"), page);
console.log(`raft-lab.html  ${Math.round(gzipSync(page).length / 1000)} KB gzipped`);
