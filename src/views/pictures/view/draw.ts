import { unreachable } from "../../../raft/index.ts";
import {
  applyPanelUpdate,
  loadingPanelModel,
  maxNodesInRing,
  nodeLabel,
  setTermColours,
} from "../../panel/view/index.ts";
import type { PictureRenderer, PictureRequest } from "../picture-renderer.ts";
import { FakeElement } from "../fake-dom.ts";
import { serializeSvg } from "../serialize-svg.ts";
import { clusterPicture } from "./cluster-picture.ts";
import { logsPicture } from "./logs-picture.ts";
import type { PictureContent } from "./picture-content.ts";
import { spaceTimeDiagram } from "./space-time-diagram.ts";

export const drawPicture: PictureRenderer["draw"] = (request) => {
  const { element, height, description = nodesOf(request) } = sheetOf(request);
  const { title } = request;
  const width = Math.round(request.width);
  setTermColours(element, request.opened.picture.termColours);
  const page: unknown = element;
  if (!(page instanceof FakeElement)) throw new Error("another page has taken the place of ours");
  return { svg: serializeSvg(page, { width, height, title, description }), width, height };
};

function nodesOf({ opened }: PictureRequest): string {
  const { picture } = opened;
  return picture.nodes.map((node) => nodeLabel(node, picture)).join(". ");
}

function sheetOf({ kind, opened, width, span }: PictureRequest): PictureContent {
  const { picture } = opened;
  // Time stands still in a picture, even if the cluster runs.
  const still = { ...picture, clock: { ...picture.clock, runs: false } };
  const panel = applyPanelUpdate(loadingPanelModel, { ...opened, picture: still });
  // A file has no sentence below it, so the picture of a lesson leaves nothing out.
  const model = {
    ...panel,
    showsDetails: panel.showsDetails || picture.source.lesson !== undefined,
  };
  switch (kind) {
    case "cluster":
      return picture.members.length > maxNodesInRing
        ? logsPicture(model, width)
        : clusterPicture(model, still, width);
    case "logs":
      return logsPicture(model, width);
    case "time":
      return spaceTimeDiagram(still, width, span);
    default:
      return unreachable(kind);
  }
}
