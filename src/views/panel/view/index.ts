// What other code needs to draw the panel outside its page. A `document` must exist before this
// file is loaded.
export { sayIn, timeText, type Say } from "../../wording/index.ts";
export { characterWidth, columnsThatFit, commandSize } from "../ledger-columns.ts";
export { ledgerShape } from "../ledger-shape.ts";
export { loading, modelAfter, type Model } from "../model.ts";
export { strandsAround } from "../protocol.ts";
export { nodeLabel } from "../node-look.ts";
export { mostInRing } from "../ring-layout.ts";
export type { Strand } from "../strand-paths.ts";
export {
  firstZoom,
  lanePieces,
  roundStep,
  scaleOf,
  spanOf,
  zoomAfter,
  type LanePiece,
  type Scale,
  type Span,
} from "../tape-model.ts";
export { hatchPatterns } from "./hatch.ts";
export { CellMark, ledgerHatch, type CellSize } from "./ledger-cell.ts";
export { LedgerView } from "./ledger-view.ts";
export { LegendView } from "./legend-view.ts";
export { isMotionReduced } from "./motion.ts";
export { BallotMark } from "./node-mark.ts";
export { RingView } from "./ring-view.ts";
export { crown, nodeClasses, NodeSign, roleShape, roomForName, type NodeLook } from "./shapes.ts";
export { svg, termColour } from "./svg.ts";
export { tapeHatch, TapeLanes } from "./tape-lanes.ts";
export type { LanesScene } from "./tape-scene.ts";
export { laneY, type TapeShape } from "./tape-shape.ts";
export { StrandLayer, strandsOf } from "./tape-strands.ts";
export { cutToFit, textWidth } from "./text-size.ts";
export type { Surroundings } from "./view.ts";
