import { commands, Uri, window, workspace } from "vscode";
import {
  argumentFields,
  askPictureFormat,
  askPictureKind,
  parsePictureKind,
  pictureFileName,
  pictureRequest,
  pngScale,
  type Host,
  type PictureFormat,
} from "../../../commands/index.ts";
import type { DrawnPicture, PictureKind, PictureRequest } from "../../../views/pictures/index.ts";
import { runInThread } from "../../../platform/node/index.ts";
import type { PictureExported } from "../ui/api.ts";
import { fileArgument } from "../ui/arguments.ts";
import { requestFromPage } from "./request-from-page.ts";
import { notifyWithButtons, refuse, type Refused } from "../ui/notifications.ts";
import type { ClusterPanel } from "../window/panel.ts";
import type { WindowContext } from "../window/window-context.ts";
import { parseUriOrPath } from "../ui/parse-uri-or-path.ts";
import { threadFor } from "../ui/thread.ts";

/** Draws the moment that the panel shows, and saves the picture as an SVG or a PNG. */
export async function exportPicture(
  raw: unknown,
  { host, panel, extension }: WindowContext,
): Promise<PictureExported | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) {
    return refuse("There is nothing to draw. Start a cluster or play a lesson first.");
  }
  const given = fileArgument(raw);
  const { picture } = argumentFields(raw);
  const kind =
    parsePictureKind(picture) ?? (given === null ? await askPictureKind(host) : "cluster");
  if (kind === undefined) return undefined;
  // Take the moment now: the run may go on while the user chooses a file.
  const span = kind === "time" ? await spanOf(panel) : undefined;
  const request = pictureRequest(kind, session, span);
  const uri = given === null ? await chosenFile(kind, host) : parseUriOrPath(given);
  if (uri === undefined) return undefined;
  const format = formatOf(uri);
  if (format === undefined) {
    return refuse("The file name must end in .svg or .png.");
  }
  const drawn: DrawnPicture = await runInThread(threadFor("drawing", extension), request, {
    signal: new AbortController().signal,
  });
  const bytes = format === "svg" ? Buffer.from(drawn.svg) : await pngOf(drawn, panel);
  if (bytes === undefined) {
    return refuse(
      "The cluster panel could not draw the picture. Keep the panel visible and try again, or save it as SVG.",
    );
  }
  await workspace.fs.writeFile(uri, bytes);
  void offerToOpen(uri);
  return { file: uri.fsPath, width: drawn.width, height: drawn.height };
}

async function chosenFile(kind: PictureKind, host: Host): Promise<Uri | undefined> {
  const format = await askPictureFormat(host);
  if (format === undefined) return undefined;
  const folder = workspace.workspaceFolders?.[0]?.uri;
  const uri = await window.showSaveDialog({
    title: "Export Picture",
    filters: { [format.toUpperCase()]: [format] },
    ...(folder && { defaultUri: Uri.joinPath(folder, pictureFileName(kind, format)) }),
  });
  // Not every dialog adds the ending.
  return uri && formatOf(uri) === undefined ? uri.with({ path: `${uri.path}.${format}` }) : uri;
}

function formatOf({ path }: Uri): PictureFormat | undefined {
  const name = path.toLowerCase();
  return name.endsWith(".svg") ? "svg" : name.endsWith(".png") ? "png" : undefined;
}

/**
 * The part of the run that the panel's lanes show; undefined if the panel is hidden or has no room for
 * lanes.
 */
async function spanOf({ page, isVisible }: ClusterPanel): Promise<PictureRequest["span"]> {
  const lanes =
    page && isVisible ? await requestFromPage(page, { kind: "requestLanes" }) : undefined;
  return typeof lanes === "object" && lanes !== null ? lanes : undefined;
}

/** Lets the panel's page paint the PNG, because VS Code has no other place that can. */
async function pngOf({ svg }: DrawnPicture, panel: ClusterPanel): Promise<Buffer | undefined> {
  if (!panel.isVisible) panel.show();
  const { page } = panel;
  const url = page && (await requestFromPage(page, { kind: "paint", svg, scale: pngScale }));
  const [, data = ""] = typeof url === "string" ? url.split("data:image/png;base64,") : [];
  return data === "" ? undefined : Buffer.from(data, "base64");
}

async function offerToOpen(uri: Uri): Promise<void> {
  const text = `The picture was saved as ${workspace.asRelativePath(uri)}.`;
  const chosen = await notifyWithButtons("information", text, [{ label: "Open" }]);
  // An SVG would open as text otherwise.
  const editor = "imagePreview.previewEditor";
  if (chosen !== undefined) await commands.executeCommand("vscode.openWith", uri, editor);
}
