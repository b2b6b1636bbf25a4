/** The views are made for an editor of about this size, and a slide is read from the back of a room. */
const designed = { page: { width: 1360, height: 700 }, slide: { width: 820, height: 500 } };
/** A still larger screen is a desk's and not a projector's, and is better used for more events and entries. */
const maxForPage = 1.5;

/** By how much everything is drawn larger in a window of this size. */
export function magnification(width: number, height: number, isSlide: boolean): number {
  const room = isSlide ? designed.slide : designed.page;
  const fitting = Math.floor(Math.min(width / room.width, height / room.height) * 10) / 10;
  // A little more is not worth the blurred lines.
  if (fitting < 1.2) return 1;
  return isSlide ? fitting : Math.min(fitting, maxForPage);
}
