import type { MarkPictureKind } from "../../protocol/protocol.ts";
import { crown } from "../../drawing/view/shapes.ts";

interface MarkShape {
  readonly d: string;
  readonly isFilled: boolean;
}

const lines = (d: string): MarkShape => ({ d, isFilled: false });
const filled = (d: string): MarkShape => ({ d, isFilled: true });

/** The signs of the marks. Each one is about eleven pixels wide, around the origin. */
const markShapes: Readonly<Record<MarkPictureKind, MarkShape>> = {
  // The shape of a candidate on the ring.
  election: lines("M0 -4.6L4.6 0L0 4.6L-4.6 0Z"),
  leader: filled(crown),
  crash: lines("M-3.4 -3.4L3.4 3.4M3.4 -3.4L-3.4 3.4"),
  restart: lines("M3.6 -2.2A4.3 4.3 0 1 0 4.2 1.2M4 -5v3h-3"),
  submit: filled("M-3.8 -2.6h7.6l-3.8 6z"),
  commit: lines("M-3.4 -0.4h6.8v4.8h-6.8zM-2 -0.4v-1.5a2 2 0 0 1 4 0v1.5"),
  cut: lines("M-5 0h3M2 0h3M-1.6 -3.4v6.8M1.6 -3.4v6.8"),
  heal: lines("M-5 0h10M-1.6 -3.4v6.8M1.6 -3.4v6.8"),
  branch: lines("M-2.6 4.6v-9.2M-2.6 2.4c0 -3.6 5.4 -1.4 5.4 -5M0.6 -1.8l2.2 -2.8l2.2 2.8"),
  finding: lines("M0 -4.6a4.6 4.6 0 1 1 0 9.2a4.6 4.6 0 1 1 0 -9.2M0 -2.4v2.7M0 2v0.4"),
};

/** The path of a mark's sign, and the class names for the group around that path. */
export function markIcon(kind: MarkPictureKind): {
  readonly className: string;
  readonly d: string;
} {
  const { d, isFilled } = markShapes[kind];
  return { className: `timeline-mark is-${kind}${isFilled ? " is-filled" : ""}`, d };
}
