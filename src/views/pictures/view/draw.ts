import { unreachable } from "../../../raft/index.ts";
import {
  applyPanelUpdate,
  createTranslator,
  loading,
  maxNodesInRing,
  nodeLabel,
} from "../../panel/view/index.ts";
import type { Drawing, PictureRequest } from "../drawing.ts";
import { PageElement } from "../page.ts";
import { serializeSvg } from "../serialize-svg.ts";
import { clusterPicture } from "./cluster-picture.ts";
import { logsPicture } from "./logs-picture.ts";
import type { PictureSheet } from "./sheet.ts";
import { timePicture } from "./time-picture.ts";

export const drawPicture: Drawing["draw"] = (request) => {
  const { element, height, description = nodesOf(request) } = sheetOf(request);
  const { title } = request;
  const width = Math.round(request.width);
  const page: unknown = element;
  if (!(page instanceof PageElement)) throw new Error("another page has taken the place of ours");
  return { svg: serializeSvg(page, { width, height, title, description }), width, height };
};

function nodesOf({ opened }: PictureRequest): string {
  const { picture, strings } = opened;
  return picture.nodes
    .map((node) => nodeLabel(node, picture, createTranslator(strings)))
    .join(". ");
}

function sheetOf({ kind, opened, width, span }: PictureRequest): PictureSheet {
  const { picture, strings } = opened;
  // Time stands still in a picture, even if the cluster runs.
  const still = { ...picture, clock: { ...picture.clock, runs: false } };
  const model = applyPanelUpdate(loading, { ...opened, picture: still });
  switch (kind) {
    case "cluster":
      return picture.members.length > maxNodesInRing
        ? logsPicture(model, width)
        : clusterPicture(model, still, width);
    case "logs":
      return logsPicture(model, width);
    case "time":
      return timePicture(still, createTranslator(strings), width, span);
    default:
      return unreachable(kind);
  }
}
