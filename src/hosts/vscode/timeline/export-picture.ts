import { commands, l10n, Uri, window, workspace } from "vscode";
import { fieldsOf, type PickItem } from "../../../commands/index.ts";
import type { DrawnPicture, PictureKind, PictureRequest } from "../../../views/pictures/index.ts";
import { unreachable } from "../../../raft/index.ts";
import { timeText } from "../../../views/wording/index.ts";
import { runInThread } from "../../../platform/node/index.ts";
import type { PictureExported } from "../ui/api.ts";
import { fileArgument } from "../ui/arguments.ts";
import { askPage } from "./ask-page.ts";
import { pickOne } from "../ui/ask.ts";
import { choose, refuse, type Refused } from "../ui/notifications.ts";
import type { ClusterPanel } from "../window/panel.ts";
import type { Parts } from "../window/parts.ts";
import { uriOf } from "../ui/uri-of.ts";
import { threadFor } from "../ui/thread.ts";

/**
 * The width of each picture in CSS pixels. A page of A4 has room for 640; there, the wider pictures are
 * made smaller.
 */
const widths: Readonly<Record<PictureKind, number>> = { cluster: 640, logs: 800, time: 800 };
/** The number of a PNG's pixels for each CSS pixel. With two, it is sharp on paper, too. */
const pngScale = 2;

type Format = "svg" | "png";

/** Draws the moment that the panel shows, and saves the picture as an SVG or a PNG. */
export async function exportPicture(
  raw: unknown,
  { panel, extension }: Parts,
): Promise<PictureExported | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) {
    return refuse(l10n.t("There is nothing to draw. Start a cluster or play a lesson first."));
  }
  const given = fileArgument(raw);
  const kind = kindArgument(raw) ?? (given === null ? await chosenKind() : "cluster");
  if (kind === undefined) return undefined;
  // Take the moment now: the run may go on while the user chooses a file.
  const span = kind === "time" ? await spanOf(panel) : undefined;
  const opened = session.opened(span?.to);
  const uri = given === null ? await chosenFile(kind) : uriOf(given);
  if (uri === undefined) return undefined;
  const format = formatOf(uri);
  if (format === undefined) {
    return refuse(l10n.t("The file name must end in .svg or .png."));
  }
  const title = titleOf(kind, opened.picture.clock.time);
  const request: PictureRequest = {
    kind,
    opened,
    width: widths[kind],
    title,
    ...(span && { span }),
  };
  const picture: DrawnPicture = await runInThread(threadFor("drawing", extension), request, {
    signal: new AbortController().signal,
  });
  const bytes = format === "svg" ? Buffer.from(picture.svg) : await pngOf(picture, panel);
  if (bytes === undefined) {
    return refuse(
      l10n.t(
        "The cluster panel could not draw the picture. Keep the panel visible and try again, or save it as SVG.",
      ),
    );
  }
  await workspace.fs.writeFile(uri, bytes);
  void offerToOpen(uri);
  return { file: uri.fsPath, width: picture.width, height: picture.height };
}

function kindArgument(raw: unknown): PictureKind | undefined {
  const { picture } = fieldsOf(raw);
  return picture === "cluster" || picture === "logs" || picture === "time" ? picture : undefined;
}

async function chosenKind(): Promise<PictureKind | undefined> {
  const items: readonly (PickItem & { readonly picture: PictureKind })[] = [
    {
      picture: "cluster",
      label: l10n.t("Cluster"),
      description: l10n.t("the nodes and the messages between them"),
    },
    {
      picture: "logs",
      label: l10n.t("Logs"),
      description: l10n.t("the entries that each node has stored"),
    },
    {
      picture: "time",
      label: l10n.t("Space-Time Diagram"),
      description: l10n.t("the part of the run that is visible below the timeline"),
    },
  ];
  const [title, placeholder] = [l10n.t("Export Picture"), l10n.t("What should the picture show?")];
  return (await pickOne({ title, placeholder, items, active: undefined }))?.picture;
}

async function chosenFile(kind: PictureKind): Promise<Uri | undefined> {
  const items: readonly (PickItem & { readonly format: Format })[] = [
    {
      format: "svg",
      label: l10n.t("SVG"),
      description: l10n.t("sharp at any size, for Word, web pages and Markdown"),
    },
    {
      format: "png",
      label: l10n.t("PNG"),
      description: l10n.t("for programs that cannot open SVG"),
    },
  ];
  const [title, placeholder] = [l10n.t("Export Picture"), l10n.t("Which file format?")];
  const format = (await pickOne({ title, placeholder, items, active: undefined }))?.format;
  if (format === undefined) return undefined;
  const folder = workspace.workspaceFolders?.[0]?.uri;
  const name = { cluster: "raft-cluster", logs: "raft-logs", time: "raft-time" }[kind];
  const uri = await window.showSaveDialog({
    title,
    filters: { [format.toUpperCase()]: [format] },
    ...(folder && { defaultUri: Uri.joinPath(folder, `${name}.${format}`) }),
  });
  // Not every dialog adds the ending.
  return uri && formatOf(uri) === undefined ? uri.with({ path: `${uri.path}.${format}` }) : uri;
}

function formatOf({ path }: Uri): Format | undefined {
  const name = path.toLowerCase();
  return name.endsWith(".svg") ? "svg" : name.endsWith(".png") ? "png" : undefined;
}

/**
 * The part of the run that the panel's lanes show; undefined if the panel is hidden or has no room for
 * lanes.
 */
async function spanOf({ page, isVisible }: ClusterPanel): Promise<PictureRequest["span"]> {
  const lanes = page && isVisible ? await askPage(page, { kind: "tellLanes" }) : undefined;
  return typeof lanes === "object" && lanes !== null ? lanes : undefined;
}

/** Lets the panel's page paint the PNG, because VS Code has no other place that can. */
async function pngOf({ svg }: DrawnPicture, panel: ClusterPanel): Promise<Buffer | undefined> {
  if (!panel.isVisible) panel.show();
  const { page } = panel;
  const url = page && (await askPage(page, { kind: "paint", svg, scale: pngScale }));
  const [, data = ""] = typeof url === "string" ? url.split("data:image/png;base64,") : [];
  return data === "" ? undefined : Buffer.from(data, "base64");
}

async function offerToOpen(uri: Uri): Promise<void> {
  const text = l10n.t("The picture was saved as {0}.", workspace.asRelativePath(uri));
  const chosen = await choose("information", text, [{ label: l10n.t("Open") }]);
  // An SVG would open as text otherwise.
  const editor = "imagePreview.previewEditor";
  if (chosen !== undefined) await commands.executeCommand("vscode.openWith", uri, editor);
}

function titleOf(kind: PictureKind, time: number): string {
  const at = timeText(time, 1);
  switch (kind) {
    case "cluster":
      return l10n.t("The Raft cluster at {0}", at);
    case "logs":
      return l10n.t("The logs of the Raft cluster at {0}", at);
    case "time":
      return l10n.t("What happened in the Raft cluster up to {0}", at);
    default:
      return unreachable(kind);
  }
}
