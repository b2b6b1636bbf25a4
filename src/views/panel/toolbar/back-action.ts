import { isMomentKept, nodeAtFault, shownDiagnosis } from "../cluster/shown-diagnosis.ts";
import type { PanelPicture, Selection } from "../protocol/protocol.ts";

/** Says whether the panel shows the moment of the diagnosis, and leads back to it. */
export interface BackAction {
  readonly seq: number;
  readonly node: Selection | undefined;
  readonly text: string;
  readonly isThere: boolean;
  /** The button keeps room for this text, so that no other button comes or goes with it. */
  readonly longestText: string;
}

export function backAction(picture: PanelPicture): BackAction | undefined {
  const diagnosis = shownDiagnosis(picture);
  if (diagnosis === undefined || !isMomentKept(diagnosis.seq, picture)) return undefined;
  const { seq, cause } = diagnosis;
  const isThere = picture.clock.seq === seq;
  const [there, away] =
    cause === null
      ? ["At the failure", "Back to the failure"]
      : cause.isHint
        ? ["At the likely fault", "Back to the likely fault"]
        : ["At the fault", "Back to the fault"];
  const node = nodeAtFault(cause, picture);
  return { seq, node, text: isThere ? there : away, isThere, longestText: away };
}
