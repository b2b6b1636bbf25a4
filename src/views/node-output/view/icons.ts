import type { NumberedLine, OutputNodeStatus } from "../protocol.ts";

/** The icons of the lines that matter most. The cluster panel has the same ones. */
const signIcons: Readonly<Record<NonNullable<NumberedLine["sign"]>, string>> = {
  leads: "crown",
  leader: "arrow-right",
  leaderless: "question",
  election: "megaphone",
  done: "pass",
  lost: "close",
  started: "debug-restart",
  down: "circle-slash",
};

export function iconOfLine({ sign }: NumberedLine): string | null {
  return sign === null ? null : signIcons[sign];
}

const roleIcons: Readonly<Record<OutputNodeStatus["what"], string>> = {
  leader: "crown",
  candidate: "megaphone",
  follower: "circle-large-filled",
  down: "circle-slash",
};

export function iconOfNode({ what }: OutputNodeStatus): string {
  return roleIcons[what];
}
