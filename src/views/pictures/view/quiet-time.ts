import {
  laneY,
  roundStep,
  svg,
  timeText,
  type PanelModel,
  type Scale,
  type TimelineDimensions,
  type TimelineLanesContext,
  type TimeSpan,
} from "../../panel/view/index.ts";

// After a leader has crashed, nothing happens until another node's timeout ends. This quiet time
// may fill most of a diagram, and leave no room for the election. So the diagram cuts it short.

/**
 * Quiet time is cut short if it fills at least this share of a diagram. It is then this many pixels
 * wide.
 */
const [minShare, cutWidth] = [0.4, 56];
/** The distance between the times below the lanes, in pixels. */
const tickGap = 90;

/** The longest time in which nothing happened, if it fills a large part of the window; else null. */
export function findQuietSpan(
  { timeline, messages }: NonNullable<PanelModel["picture"]>,
  { from, to }: TimeSpan,
): TimeSpan | null {
  const changes = Object.values(timeline.lanes).flatMap((lane) =>
    lane.map((stretch) => stretch.from),
  );
  const flights = messages.flatMap(({ sent, arrival, end }) => [
    sent,
    end?.time ?? arrival ?? sent,
  ]);
  const times = [from, ...changes, ...flights, Math.min(to, timeline.end)]
    .filter((time) => time >= from && time <= to)
    .toSorted((one, other) => one - other);
  let quiet = { from, to: from };
  for (const [at, time] of times.entries()) {
    const next = times[at + 1] ?? time;
    if (next - time > quiet.to - quiet.from) quiet = { from: time, to: next };
  }
  const length = quiet.to - quiet.from;
  if (length < (to - from) * minShare) return null;
  // A little quiet time stays at both sides, so that the user sees what comes before and after the
  // cut.
  const rest = Math.min((to - from - length) * 0.12, length / 4);
  return { from: quiet.from + rest, to: quiet.to - rest };
}

/** The scale of a diagram whose quiet time is cut short. */
export function scaleWithAxisBreak(
  window: TimeSpan,
  quiet: TimeSpan,
  { left, right }: TimelineDimensions,
): Scale {
  const length = quiet.to - quiet.from;
  const perMilli = (right - left - cutWidth) / (window.to - window.from - length);
  const start = left + (quiet.from - window.from) * perMilli;
  return {
    at: (time) => {
      if (time <= quiet.from) return left + (time - window.from) * perMilli;
      if (time >= quiet.to) return start + cutWidth + (time - quiet.to) * perMilli;
      return start + ((time - quiet.from) / length) * cutWidth;
    },
    // Nobody can point at a picture, so the exact time does not matter.
    timeAt: () => quiet.from,
  };
}

/**
 * The times to write below the lanes. None stands near the cut, where the diagram says how much
 * time is left out.
 */
export function ticksWithAxisBreak(
  { from, to }: TimeSpan,
  quiet: TimeSpan,
  { scale, shape }: Pick<TimelineLanesContext, "scale" | "shape">,
): NonNullable<TimelineLanesContext["ticks"]> {
  const length = to - from - (quiet.to - quiet.from);
  const step = roundStep((length * tickGap) / (shape.right - shape.left - cutWidth));
  const middle = (scale.at(quiet.from) + scale.at(quiet.to)) / 2;
  const count = Math.floor(to / step) - Math.ceil(from / step) + 1;
  const times = Array.from({ length: count }, (_, at) => (Math.ceil(from / step) + at) * step);
  return {
    step,
    times: times.filter((time) => Math.abs(scale.at(time) - middle) > tickGap * 0.75),
  };
}

/** Two strokes through each lane at the cut, and a text that says how much time is left out. */
export function axisBreakMark(
  { scale, shape, picture }: TimelineLanesContext,
  quiet: TimeSpan,
): SVGElement {
  const middle = (scale.at(quiet.from) + scale.at(quiet.to)) / 2;
  const strokes = picture.nodes.map((_, index) => {
    const [x, y] = [middle, laneY(shape, index)];
    return {
      left: `M${x - 7} ${y + 9}L${x - 1} ${y - 9}`,
      right: `M${x + 1} ${y + 9}L${x + 7} ${y - 9}`,
    };
  });
  const gaps = picture.nodes.map((_, index) => {
    const y = laneY(shape, index);
    return `M${middle - 7} ${y + 9}L${middle - 1} ${y - 9}L${middle + 7} ${y - 9}L${middle + 1} ${y + 9}Z`;
  });
  const text = `${timeText(quiet.to - quiet.from, 100)} later`;
  return svg(
    "g",
    {},
    svg("path", { class: "plate", d: gaps.join("") }),
    svg("path", {
      class: "axis-break",
      d: strokes.map(({ left, right }) => left + right).join(""),
    }),
    svg(
      "text",
      { class: "timeline-tick", "text-anchor": "middle", x: middle, y: shape.height - 7 },
      text,
    ),
  );
}
