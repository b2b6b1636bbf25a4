import { unreachable } from "../../raft/index.ts";
import type { PictureKind, PictureRequest } from "../../views/pictures/index.ts";
import type { PanelSession } from "../../views/presenter/index.ts";
import type { Host } from "../host/host.ts";
import type { PickItem } from "../host/prompts.ts";

// What Export Picture asks and draws. Each host draws in a thread, and stores the file in its own way.

/**
 * The width of each picture in CSS pixels. A page of A4 has room for 640; there, the wider pictures are
 * made smaller.
 */
const widths: Readonly<Record<PictureKind, number>> = { cluster: 640, logs: 800, time: 800 };
/** The number of a PNG's pixels for each CSS pixel. With two, it is sharp on paper, too. */
export const pngScale = 2;

export type PictureFormat = "svg" | "png";

export function parsePictureKind(named: unknown): PictureKind | undefined {
  return named === "cluster" || named === "logs" || named === "time" ? named : undefined;
}

export async function askPictureKind(host: Host): Promise<PictureKind | undefined> {
  const items: readonly (PickItem & { readonly picture: PictureKind })[] = [
    {
      picture: "cluster",
      label: host.t("Cluster"),
      description: host.t("the nodes and the messages between them"),
    },
    {
      picture: "logs",
      label: host.t("Logs"),
      description: host.t("the entries that each node has stored"),
    },
    {
      picture: "time",
      label: host.t("Space-Time Diagram"),
      description: host.t("the part of the run that is visible below the timeline"),
    },
  ];
  const [title, placeholder] = [host.t("Export Picture"), host.t("What should the picture show?")];
  return (await host.pickOne({ title, placeholder, items, active: undefined }))?.picture;
}

export async function askPictureFormat(host: Host): Promise<PictureFormat | undefined> {
  const items: readonly (PickItem & { readonly format: PictureFormat })[] = [
    {
      format: "svg",
      label: host.t("SVG"),
      description: host.t("sharp at any size, for Word, web pages and Markdown"),
    },
    {
      format: "png",
      label: host.t("PNG"),
      description: host.t("for programs that cannot open SVG"),
    },
  ];
  const [title, placeholder] = [host.t("Export Picture"), host.t("Which file format?")];
  return (await host.pickOne({ title, placeholder, items, active: undefined }))?.format;
}

export function pictureFileName(kind: PictureKind, format: PictureFormat): string {
  return `raft-${kind}.${format}`;
}

/** Takes the moment that the panel shows now, or the end of `span`. */
export function pictureRequest(
  kind: PictureKind,
  session: PanelSession,
  span: PictureRequest["span"],
  host: Host,
): PictureRequest {
  const opened = session.opened(span?.to);
  const title = titleOf(kind, session.timeText(opened.picture.clock.time), host);
  return { kind, opened, width: widths[kind], title, ...(span && { span }) };
}

function titleOf(kind: PictureKind, at: string, host: Host): string {
  switch (kind) {
    case "cluster":
      return host.t("The Raft cluster at {0}", at);
    case "logs":
      return host.t("The logs of the Raft cluster at {0}", at);
    case "time":
      return host.t("What happened in the Raft cluster up to {0}", at);
    default:
      return unreachable(kind);
  }
}
