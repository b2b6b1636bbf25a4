export interface Xy {
  readonly x: number;
  readonly y: number;
}

/** `x` and `y` are its upper left corner. */
export interface Rectangle extends Xy {
  readonly width: number;
  readonly height: number;
}

/** Finds a point by how far it is ahead of the start, and how far to the right of the line. */
export function pointsAlong(start: Xy, end: Xy): (ahead: number, aside: number) => Xy {
  const length = Math.max(1, distanceBetween(start, end));
  const along = { x: (end.x - start.x) / length, y: (end.y - start.y) / length };
  return (ahead, aside) => ({
    x: start.x + along.x * ahead - along.y * aside,
    y: start.y + along.y * ahead + along.x * aside,
  });
}

export function distanceBetween(one: Xy, other: Xy): number {
  return Math.sqrt((one.x - other.x) ** 2 + (one.y - other.y) ** 2);
}

/** The distance to the nearest point between the two ends. */
export function distanceToLine(point: Xy, from: Xy, to: Xy): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const ahead = (point.x - from.x) * dx + (point.y - from.y) * dy;
  const share = Math.max(0, Math.min(1, ahead / Math.max(1, dx * dx + dy * dy)));
  return distanceBetween(point, { x: from.x + dx * share, y: from.y + dy * share });
}

/** 0 for a point inside the box. */
export function distanceToBox(point: Xy, { x, y, width, height }: Rectangle): number {
  return distanceBetween(point, {
    x: Math.max(x, Math.min(x + width, point.x)),
    y: Math.max(y, Math.min(y + height, point.y)),
  });
}
