/** The part of a picture between two positions on the x axis. */
export interface Clip {
  readonly left: number;
  readonly right: number;
}

/**
 * The parts of a path that lie within a clip. Lines are cut at its edges. A sign, which has more
 * than one line, is kept whole if it begins inside. The file itself has no clips, because some
 * viewers do not support them.
 */
export function clipPath(path: string, { left, right }: Clip): string {
  return path
    .split(/(?=M)/)
    .map((part) => {
      const line = /^M([\d.-]+) ([\d.-]+)L([\d.-]+) ([\d.-]+)$/.exec(part);
      if (line === null) {
        const start = Number(/^M([\d.-]+)/.exec(part)?.[1]);
        return start >= left && start <= right ? part : "";
      }
      const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = line.slice(1).map(Number);
      if (Math.max(x1, x2) < left || Math.min(x1, x2) > right) return "";
      const yAt = (x: number) => (x1 === x2 ? y2 : y1 + ((y2 - y1) * (x - x1)) / (x2 - x1));
      const [from, to] = [x1, x2].map((x) => Math.max(left, Math.min(right, x)));
      if (from === x1 && to === x2) return part;
      const point = (x = 0, y = 0) => `${x} ${Math.round(y * 10) / 10}`;
      return `M${point(from, from === x1 ? y1 : yAt(from ?? 0))}L${point(to, to === x2 ? y2 : yAt(to ?? 0))}`;
    })
    .join("");
}
