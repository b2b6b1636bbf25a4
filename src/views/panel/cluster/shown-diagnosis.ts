import type { NodeId } from "../../../raft/index.ts";
import type { Cause, Diagnosis } from "../../../rules/index.ts";
import type { PanelPicture, Selection } from "../protocol/protocol.ts";

type Moment = Pick<PanelPicture, "source" | "clock" | "timeline">;

/** The diagnosis that heads the panel: that of the shown test, else the first. Undefined if nothing has failed. */
export function shownDiagnosis(picture: Moment): Diagnosis | undefined {
  const { diagnoses = [] } = picture.source;
  return diagnoses.find((each) => isOfShownTest(each, picture)) ?? diagnoses[0];
}

/** A recording may lack a failed test, and a long one drops its beginning. */
export function isMomentKept(seq: number, { timeline }: Pick<PanelPicture, "timeline">): boolean {
  return seq > timeline.forgotten;
}

/** The node that made a mistake. Undefined if no single node did. */
export function nodeAtFault(
  cause: Cause | null | undefined,
  { members }: Pick<PanelPicture, "members">,
): Extract<Selection, { readonly kind: "node" }> | undefined {
  const member = members[cause?.node ?? -1];
  return member && { kind: "node", node: member.id };
}

export type BlameCertainty = "certain" | "likely";

/** How surely the shown diagnosis blames this node. Another test has other nodes with the same ids. */
export function blameCertaintyOf(node: NodeId, picture: PanelPicture): BlameCertainty | undefined {
  const diagnosis = shownDiagnosis(picture);
  if (diagnosis?.cause == null || !isOfShownTest(diagnosis, picture)) return undefined;
  if (nodeAtFault(diagnosis.cause, picture)?.node !== node) return undefined;
  return diagnosis.cause.isHint ? "likely" : "certain";
}

function isOfShownTest({ seq }: Diagnosis, picture: Moment): boolean {
  const { chapters = [] } = picture.timeline;
  const testAt = (moment: number) => chapters.findLast((chapter) => chapter.seq <= moment);
  return isMomentKept(seq, picture) && testAt(seq) === testAt(picture.clock.seq);
}
