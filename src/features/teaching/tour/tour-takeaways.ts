/** What a reader knows at the end of the tour. Its last page lists these. */
export function tourTakeaways(): readonly string[] {
  return [
    "A majority elects the leader: never two in one term.",
    "A write is committed when the leader that took it has copied it to a majority.",
    "Every later leader has every committed write.",
    "Without a majority, nothing is committed.",
  ];
}
