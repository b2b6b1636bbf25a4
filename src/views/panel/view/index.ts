// What other code needs to draw the panel outside its page. A `document` must exist before this
// file is loaded.
export { momentTime } from "../cluster/moment-time.ts";
export { timeText } from "../../wording/index.ts";
export { cellWidth, minCellWidth, shortTermText, type TermText } from "../log-table/columns.ts";
export { applyPanelUpdate, loadingPanelModel, type PanelModel } from "../model.ts";
export { messageWindow, traitsOf } from "../protocol/protocol.ts";
export { nodeLabel } from "../cluster/node-status.ts";
export { maxNodesInRing } from "../ring/ring-layout.ts";
export type { TimelineMessage } from "../timeline/message-paths.ts";
export {
  initialZoom,
  lanePieces,
  roundStep,
  scaleOf,
  visibleSpan,
  zoomFollowingPlayhead,
  type LanePiece,
  type Scale,
  type TimeSpan,
} from "../timeline/model.ts";
export { hatchPatterns } from "../drawing/view/hatch.ts";
export type { CellLook } from "../log-table/view/cell.ts";
export { entryFigure } from "../log-table/view/entry-figure.ts";
export { LogTableView } from "../log-table/view/log-table-view.ts";
export { LegendView } from "../ring/view/legend-view.ts";
export { isMotionReduced } from "../drawing/view/motion.ts";
export { BallotMark } from "../ring/view/node-mark.ts";
export { RingView } from "../ring/view/ring-view.ts";
export {
  crown,
  maxNameWidth,
  nodeClasses,
  NodeIcon,
  roleShape,
  type NodeLook,
} from "../drawing/view/shapes.ts";
export { svg } from "../drawing/view/svg.ts";
export { setTermColours, termColour } from "../../frame/view/index.ts";
export { timelineHatch, TimelineLanes } from "../timeline/view/lanes.ts";
export type { TimelineLanesContext } from "../timeline/view/context.ts";
export { laneY, type TimelineDimensions } from "../timeline/view/dimensions.ts";
export { MessageLayer, timelineMessagesOf } from "../timeline/view/message-layer.ts";
export { cutToFit, firstThatFits, textWidth } from "../drawing/view/text-size.ts";
export type { ViewContext } from "../drawing/view/view.ts";
