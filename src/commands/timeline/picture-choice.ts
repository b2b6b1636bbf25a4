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
      label: "Cluster",
      description: "the nodes and the messages between them",
    },
    { picture: "logs", label: "Logs", description: "the entries that each node has stored" },
    {
      picture: "time",
      label: "Space-Time Diagram",
      description: "the part of the run that is visible below the timeline",
    },
  ];
  const [title, placeholder] = ["Export Picture", "What should the picture show?"];
  return (await host.pickOne({ title, placeholder, items, active: undefined }))?.picture;
}

export async function askPictureFormat(host: Host): Promise<PictureFormat | undefined> {
  const items: readonly (PickItem & { readonly format: PictureFormat })[] = [
    {
      format: "svg",
      label: "SVG",
      description: "sharp at any size, for Word, web pages and Markdown",
    },
    { format: "png", label: "PNG", description: "for programs that cannot open SVG" },
  ];
  const [title, placeholder] = ["Export Picture", "Which file format?"];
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
): PictureRequest {
  const opened = session.opened(span?.to);
  const title = titleOf(kind, session.timeText(opened.picture.clock.time));
  return { kind, opened, width: widths[kind], title, ...(span && { span }) };
}

function titleOf(kind: PictureKind, at: string): string {
  switch (kind) {
    case "cluster":
      return `The Raft cluster at ${at}`;
    case "logs":
      return `The logs of the Raft cluster at ${at}`;
    case "time":
      return `What happened in the Raft cluster up to ${at}`;
    default:
      return unreachable(kind);
  }
}
