import {
  BallotMark,
  crown,
  lanePieces,
  laneY,
  svg,
  termColour,
  textWidth,
  timelineMessagesOf,
  traitsOf,
  type LanePiece,
  type TimelineLanesContext,
} from "../../panel/view/index.ts";

const size = 10.5;
/**
 * How far above the middle of a lane a text stands. If votes arrive there, the text stands higher,
 * above them.
 */
const [near, aboveVotes] = [9, 16];

interface Note {
  readonly x: number;
  readonly above: number;
  /** From the longest to the shortest. The first text that fits is written. */
  readonly texts: readonly string[];
}

/**
 * The texts above the lanes of a picture: what each node becomes, in which term, and which replies
 * a candidate gets. In the panel, users see this when they point at a lane. Nobody can point at a
 * picture.
 */
export function laneNotes(context: TimelineLanesContext): SVGElement {
  const element = svg("g", {});
  const { picture, shape, window } = context;
  const known = { from: window.from, to: Math.min(window.to, picture.timeline.end + 1) };
  for (const [index, { id }] of picture.nodes.entries()) {
    const pieces = lanePieces(picture.timeline.lanes[id] ?? [], known);
    const y = laneY(shape, index);
    const notes = notesOf(pieces, context);
    for (const [at, { x, above, texts }] of notes.entries()) {
      const room = (notes[at + 1]?.x ?? shape.right + 10) - x - 4;
      const text = texts.find((each) => textWidth(each, `${size}px`) <= room) ?? "";
      const label = svg("text", { class: "lane-term", x, y: y - above }, text);
      label.style.fontSize = `${size}px`;
      element.append(label);
    }
    for (const { what, hasStart, term, from, to } of pieces) {
      const width = context.scale.at(to) - context.scale.at(from);
      if (what === "leader" && hasStart && width > crownStart + crownWidth) {
        element.append(crownAt(context.scale.at(from), y, term));
      }
    }
  }
  for (const { flight, end, isLost } of timelineMessagesOf(context)) {
    const hasArrived = flight.end !== null && !isLost;
    const isInside = end.x >= shape.left && end.x <= shape.right;
    if (flight.kind !== "RequestVoteReply" || !hasArrived || !isInside) continue;
    const background = svg("circle", { class: "plate", cx: end.x, cy: end.y, r: 7.6 });
    const ballot = new BallotMark();
    ballot.draw(flight.success === true ? "granted" : "refused", end.x, end.y);
    ballot.element.style.setProperty("--term", termColour(flight.term));
    element.append(background, ballot.element);
  }
  return element;
}

function notesOf(
  pieces: readonly LanePiece[],
  { scale, picture }: TimelineLanesContext,
): readonly Note[] {
  const notes: Note[] = [];
  let known = 0;
  for (const { what, term, from, to, hasStart } of pieces) {
    const x = scale.at(from);
    // A role that lasts no time is only a step to the next one, so it gets no text.
    if (scale.at(to) - x < 1 && to < picture.timeline.end) continue;
    const isNewTerm = term !== known && term > 0;
    known = term;
    const number = term === 0 && !traitsOf(picture.source).areRolesKnown ? "?" : term;
    const [long, short] = [`term ${number}`, `t${number}`];
    if (what === "down") {
      notes.push({
        x: hasStart ? x + 8 : x,
        above: near,
        texts: [traitsOf(picture.source).downWord],
      });
    } else if (what === "leader" || what === "candidate") {
      const texts = [`${what === "leader" ? "leader" : "candidate"}, ${long}`, long, short];
      notes.push({ x, above: aboveVotes, texts });
    } else if (isNewTerm) notes.push({ x, above: near, texts: [long, short] });
  }
  return notes;
}

/** Where a crown begins, and how wide it is. It stands after the vote that made the leader. */
const [crownStart, crownWidth] = [9, 16];

/** A leader gets a crown at the place where it begins to lead, like on the ring. */
function crownAt(x: number, y: number, term: number): SVGElement {
  const sign = svg("path", { class: "node-mark", d: crown });
  sign.style.transform = `translate(${x + crownStart + crownWidth / 2}px, ${y + 0.5}px)`;
  const position = { x: x + crownStart, y: y - 4.5, width: crownWidth, height: 9 };
  const plate = svg("rect", { class: "node-outline", ...position });
  plate.style.strokeWidth = "0";
  const element = svg("g", { class: "node is-leader" }, plate, sign);
  element.style.setProperty("--term", termColour(term));
  return element;
}
