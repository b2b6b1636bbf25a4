/** The CSS class with the colour of a term. All pages have the same colours. */
export function termClass(term: number): string {
  return term === 0 ? "of-no-term" : `of-term${((term - 1) % 6) + 1}`;
}
