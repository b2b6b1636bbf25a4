/** A situation in which a known bug shows. */
export interface SeriesCoverageAim {
  /** For other programs, such as `short-log-candidate`. */
  readonly id: string;
  /** A few words for a list, without a comma, such as `a candidate with a short log`. */
  readonly text: string;
  /** True only if the situation was seen to come about. */
  readonly isReached: boolean;
}

/** In the order of the series: the most telling come first, and the restarts last. */
const aimTexts = {
  "leader-replaced": "a new leader after a cut",
  "cut-off-reads": "a read at a cut-off leader",
  "cut-off-writes": "writes at a cut-off leader",
  "follower-conflict": "a follower with a conflict",
  "short-log-candidate": "a candidate with a short log",
  "late-request": "a request that comes late and twice",
  "lossy-network": "lost and delayed messages",
  "restart-one": "a restart of one node",
  "restart-all": "a restart of all nodes",
} as const;

export type CoverageAimId = keyof typeof aimTexts;

export function listCoverageAims(reached: ReadonlySet<string>): readonly SeriesCoverageAim[] {
  return Object.entries(aimTexts).map(([id, text]) => ({ id, text, isReached: reached.has(id) }));
}
