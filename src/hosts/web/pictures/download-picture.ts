import {
  argumentFields,
  askPictureFormat,
  askPictureKind,
  parsePictureKind,
  pictureFileName,
  pictureRequest,
  pngScale,
} from "../../../commands/index.ts";
import { invariant } from "../../../raft/index.ts";
import { download } from "../ui/files.ts";
import { drawInThread } from "../ui/draw-in-thread.ts";
import type { WebContext } from "../window/web-context.ts";

/** Draws the moment that the panel shows, and hands the user the picture as an SVG or a PNG. */
export async function downloadPicture(raw: unknown, { host, panel }: WebContext): Promise<void> {
  const { session } = panel;
  if (session === undefined) return;
  const kind = parsePictureKind(argumentFields(raw)["picture"]) ?? (await askPictureKind(host));
  if (kind === undefined) return;
  const lanes = kind === "time" ? await panel.ask({ kind: "requestLanes", ticket: 0 }) : null;
  const span = typeof lanes === "object" && lanes !== null ? lanes : undefined;
  // Take the moment now: the run may go on while the user chooses a format.
  const request = pictureRequest(kind, session, span);
  const format = await askPictureFormat(host);
  if (format === undefined) return;
  const name = pictureFileName(kind, format);
  const [drawn] = await drawInThread([request]);
  invariant(drawn !== undefined, "each request gets a picture");
  const { svg } = drawn;
  if (format === "svg") return void download(name, "image/svg+xml", svg);
  const url = await panel.ask({ kind: "paint", ticket: 0, svg, scale: pngScale });
  invariant(typeof url === "string", "the panel has painted the picture");
  const data = atob(url.slice(url.indexOf(",") + 1));
  const bytes = Uint8Array.from(data, (each) => each.charCodeAt(0));
  download(name, "image/png", bytes);
}
