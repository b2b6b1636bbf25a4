import type { Ballot } from "../../../../run/history/index.ts";
import {
  isHanging,
  isSameExceptTimers,
  isStaleLeader,
  isTermKnown,
  nodeLabel,
  nodeMenuContext,
  nodeNameLookup,
  remainingTimer,
  roundedMillis,
  shortTermOf,
  shownRoleText,
  timerText,
} from "../../cluster/node-status.ts";
import type { LessonParts } from "../../lesson-parts.ts";
import { blameCertaintyOf, type BlameCertainty } from "../../cluster/shown-diagnosis.ts";
import { fonts } from "../../drawing/fonts.ts";
import { BlameMark } from "../../drawing/view/blame-mark.ts";
import type { NodePicture, PanelPicture } from "../../protocol/protocol.ts";
import { drawnTimer, type DrawnTimer } from "../../cluster/drawn-timer.ts";
import { nodeBadge, type NodeBadge } from "../node-badge.ts";
import { BadgeMark } from "./badge-mark.ts";
import { badgeHeight, type Box, type Point, type RingLayout } from "../ring-layout.ts";
import type { NodeLabelPosition, NodeLabelSize } from "../label-positions.ts";
import { initialledNames, shortNames } from "../../cluster/short-names.ts";
import {
  checkMarkPath,
  circle,
  cross,
  crown,
  heartbeatTimerDistance,
  letterHeight,
  maxNameWidth,
  nodeClasses,
  roleOutline,
  roleShape,
  textReach,
  timerDashes,
  timerDistance,
  timerLines,
} from "../../drawing/view/shapes.ts";
import {
  ElementPool,
  move,
  setAttributes,
  setText,
  setVisible,
  svg,
} from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import { cutToFit, setTextSize, textWidth } from "../../drawing/view/text-size.ts";

export interface NodeDrawContext {
  readonly picture: PanelPicture;
  readonly layout: RingLayout;
  readonly isSelected: boolean;
  readonly isFocusable: boolean;
  readonly showsDetails: boolean;
  readonly lesson: LessonParts | undefined;
}

/** All that the look of a node depends on. */
interface Drawn extends Omit<NodeDrawContext, "picture" | "lesson"> {
  readonly node: NodePicture;
  readonly isStale: boolean;
  readonly lesson: string;
  readonly blame: BlameCertainty | undefined;
  /** The text of the node's role. It also depends on other nodes, because they know who is a member. */
  readonly role: string;
  readonly shortRole: string;
}

function isSame(drawn: Drawn, before: Drawn | null): boolean {
  return (
    before !== null &&
    isSameExceptTimers(drawn.node, before.node) &&
    drawn.layout === before.layout &&
    drawn.isSelected === before.isSelected &&
    drawn.isFocusable === before.isFocusable &&
    drawn.showsDetails === before.showsDetails &&
    drawn.isStale === before.isStale &&
    drawn.lesson === before.lesson &&
    drawn.blame === before.blame &&
    drawn.role === before.role
  );
}

/** In a node with a smaller radius, the term stands closer to the name. */
const minRoomyRadius = 22;
const minRadiusForTerm = 17;
/** A name with a smaller font size, in pixels, could not be read. */
const minNameSize = 11;

/** Screen readers read the label of the node instead of these texts. */
const textAttributes = { "text-anchor": "middle", "aria-hidden": "true" };

interface TimerLine {
  readonly element: SVGPathElement;
  dashes: string;
}

/** One node on the ring. */
export class NodeMark {
  readonly element = svg("g");
  /**
   * The part of the node that gets the focus and the clicks. The text in a button must also be in
   * its label. So the name stands in here only if it is complete.
   */
  readonly #button = svg("g", { class: "node-button", role: "button" });
  readonly #halo = svg("path", { class: "node-halo" });
  readonly #hangMark = svg("path", { class: "hang-mark" });
  readonly #timerLines: ElementPool<string, TimerLine>;
  readonly #badge = new BadgeMark();
  readonly #outline = svg("path", { class: "node-outline" });
  readonly #mark = svg("path", { class: "node-mark" });
  readonly #name = svg("text", { class: "node-name", ...textAttributes });
  readonly #term = svg("text", { class: "node-term", ...textAttributes });
  readonly #title = svg("text", { class: "node-title", ...textAttributes });
  readonly #subtitle = svg("text", { class: "node-sub", ...textAttributes });
  readonly #blame = new BlameMark(this.element, 8);
  #isShort = false;
  #track = { d: "", length: 0 };
  readonly #ballots: ElementPool<string, BallotMark>;
  #label = "";
  #drawn: Drawn | null = null;

  constructor() {
    const ballots = svg("g");
    this.#ballots = new ElementPool(ballots, () => new BallotMark());
    const timer = svg("g");
    this.#timerLines = new ElementPool(timer, (look) => ({
      element: svg("path", { class: look }),
      dashes: "",
    }));
    this.#button.append(this.#halo, this.#hangMark, this.#outline, timer);
    this.#button.append(this.#mark, this.#name);
    this.element.append(
      this.#button,
      this.#term,
      ballots,
      this.#badge.element,
      this.#title,
      this.#subtitle,
    );
  }

  focus(): void {
    this.#button.focus();
  }

  /** Draws all that does not depend on the time. */
  draw(node: NodePicture, at: Point, context: NodeDrawContext): void {
    const { picture, layout, isSelected, isFocusable, showsDetails } = context;
    const isStale = isStaleLeader(node, picture);
    const role = roleText(node, context);
    const blame = blameCertaintyOf(node.id, picture);
    const drawn = {
      node,
      layout,
      isSelected,
      isFocusable,
      showsDetails,
      isStale,
      lesson: JSON.stringify(context.lesson ?? null),
      blame,
      role,
      shortRole: shortRoleText(node, picture),
    };
    if (isSame(drawn, this.#drawn)) return;
    this.#drawn = drawn;
    const { radius, kind } = layout;
    const isDown = node.life !== "running";
    const look = {
      role: node.role,
      isDown,
      isStale,
      term: node.currentTerm,
      logged: node.logged,
    };
    setAttributes(this.#button, {
      "data-node": node.id,
      "aria-pressed": String(isSelected),
      tabindex: isFocusable ? 0 : -1,
    });
    const hangs = isHanging(node, picture);
    const hasTimer = showsTimer(node, context) && node.electionDeadline !== null && !isDown;
    const states = [hangs && "is-hanging", isSelected && "is-selected", hasTimer && "has-timer"];
    setAttributes(this.element, {
      class: [nodeClasses(look), ...states.filter((state) => state !== false)].join(" "),
      "data-vscode-context": nodeMenuContext(node),
    });
    this.#label = nodeLabel(node, picture);
    this.element.style.setProperty("--term", termColour(node.currentTerm));
    move(this.element, at.x, at.y);
    const { outline, mark } = roleShape(look, radius);
    setAttributes(this.#outline, { d: outline });
    const distance = kind === "full" ? heartbeatTimerDistance : 3;
    const around = roleOutline(look, radius, distance);
    this.#track = hasTimer ? roleOutline(look, radius, timerDistance) : around;
    setAttributes(this.#hangMark, { d: hangs ? around.d : "" });
    setAttributes(this.#halo, { d: roleOutline(look, radius, distance + 3).d });
    this.#blame.draw(blame, 0.8 * radius + 2, -0.8 * radius - 2);
    if (radius < minRadiusForTerm) this.#drawNameOnly(node, context, mark);
    else this.#drawWithTerm(node, context, mark);
    // If the nodes have text beside them, there is also room for the votes around them.
    if (kind === "full") {
      this.#drawBallots(node, at, context);
      this.#updateTitle();
    } else {
      for (const text of [this.#title, this.#subtitle]) setVisible(text, false);
      this.#ballots.draw([], () => {});
    }
  }

  /** Draws what depends only on the time. */
  tick(node: NodePicture, context: NodeDrawContext, time: number): void {
    const { picture, layout, showsDetails } = context;
    const timer = showsTimer(node, context) ? remainingTimer(node, picture, time) : null;
    // While time goes on, the time left would be wrong before a screen reader has read it. So the
    // label leaves it out.
    const isStill = !picture.clock.runs && timer !== null;
    const timed = isStill ? `${this.#label}, ${roundedMillis(timer.millis)} left` : null;
    setAttributes(this.#button, { "aria-label": timed ?? this.#label });
    this.#drawTimer(timer === null ? null : (drawnTimer(node, picture, time) ?? timer.part));
    if (showsDetails && layout.kind === "full")
      setText(this.#subtitle, timerText(node, picture, time));
  }

  /** Returns whether the badge has changed. */
  drawBadge(node: NodePicture, context: NodeDrawContext, time: number): boolean {
    const { picture, layout } = context;
    return this.#badge.draw(
      shownBadge(node, context, time),
      layout.maxBadgeWidth,
      badgeTop(node, layout),
      picture,
    );
  }

  badgeBoxAt(at: Point): Box | undefined {
    return this.#badge.boxAt(at);
  }

  /** A number is the part that is left of a leader's heartbeat timer. */
  #drawTimer(timer: DrawnTimer | number | null): void {
    const { d, length } = this.#track;
    const lines =
      typeof timer === "number"
        ? [["timer is-heartbeat", timerDashes(length, timer)] as const]
        : timer === null
          ? []
          : timerLines(length, timer);
    this.#timerLines.draw(lines, (line, dashes) => {
      setAttributes(line.element, { d });
      if (dashes !== line.dashes) line.element.style.strokeDasharray = line.dashes = dashes;
    });
  }

  /** Puts the text beside the node at its position. Hides the text that found no room. */
  placeLabel(position: NodeLabelPosition | undefined, at: Point): void {
    this.#isShort = position?.isShort === true;
    this.#updateTitle();
    setVisible(this.#title, position !== undefined);
    setVisible(this.#subtitle, position?.lines === 2);
    if (position === undefined) return;
    const [x, y] = [position.at.x - at.x, position.at.y - at.y];
    setAttributes(this.#title, { x, y });
    setAttributes(this.#subtitle, { x, y: y + 13 });
  }

  #updateTitle(): void {
    const title = this.#isShort ? this.#drawn?.shortRole : this.#drawn?.role;
    setText(this.#title, title ?? "");
  }

  /** The sign of a leader or of a crashed node stands inside the outline, where no border or text can touch it. */
  #drawWithTerm(node: NodePicture, context: NodeDrawContext, mark: string | null): void {
    const { radius } = context.layout;
    const nameSize = Math.max(minNameSize, Math.min(16, radius * 0.42));
    const size = Math.max(minNameSize, Math.min(13, radius * 0.35));
    // The letters get no smaller in a tight node, so its sign keeps its size and its distance from them.
    const signRadius = Math.max(radius, 19);
    const scale = (signRadius / 29) * (mark === crown ? 1.25 : 1);
    const transform = `translate(0 ${-signRadius * 0.53}) scale(${scale})`;
    setAttributes(this.#mark, { d: mark ?? "", class: "node-mark", transform });
    // A crown or a cross above the texts pushes them down.
    const nameLine = this.#drawName(node, context, nameSize, mark === null ? -1 : radius * 0.17);
    const term = `term ${isTermKnown(node) ? node.currentTerm : "?"}`;
    const tightLineHeight = mark === null ? 11.5 : 10;
    const y = nameLine + (radius < minRoomyRadius ? tightLineHeight : 1.15 * size);
    const fits = y <= textReach(shapeOf(node), radius, textWidth(term, `${size}px`));
    setText(this.#term, fits ? term : shortTermOf(node));
    setAttributes(this.#term, { y });
    setTextSize(this.#term, size);
  }

  /** The smallest leader wears its crown on top, because inside the crown would cover its name. */
  #drawNameOnly(node: NodePicture, context: NodeDrawContext, mark: string | null): void {
    this.#drawName(node, context, minNameSize, 4);
    setAttributes(this.#mark, {
      d: mark === crown ? crown : "",
      class: "node-mark is-on-top",
      transform: `translate(0 ${-context.layout.radius * 0.9 - 5})`,
    });
    setText(this.#term, "");
  }

  /** Returns the name's baseline. It lies below `line` if the shape is too narrow there. */
  #drawName(
    node: NodePicture,
    { picture, layout }: NodeDrawContext,
    wanted: number,
    line: number,
  ): number {
    const name = nodeNameLookup(picture)(node.id);
    const names = picture.members.map((member) => member.name);
    const { text, size } = fitName(name, names, maxNameWidth(layout.radius), wanted);
    setText(this.#name, text);
    setTextSize(this.#name, size);
    const reach = textReach(shapeOf(node), layout.radius, textWidth(text, `600 ${size}px`));
    const y = Math.max(line, Math.min(letterHeight * size - reach, (letterHeight * size) / 2));
    setAttributes(this.#name, { y });
    // The label of the button contains the whole name, but not always the short one.
    const holder = text === name ? this.#button : this.element;
    if (this.#name.parentNode !== holder) holder.append(this.#name);
    return y;
  }

  /** Puts the reply of each peer on the side of the node that points to that peer. */
  #drawBallots(node: NodePicture, at: Point, context: NodeDrawContext): void {
    const { layout, picture, showsDetails, lesson } = context;
    const isCandidate = node.role === "candidate" && node.life === "running";
    const hasBallots = isCandidate && (showsDetails || lesson?.hasVotes === true);
    const shown = Object.entries(hasBallots ? (node.ballots ?? {}) : {}).filter(
      ([, ballot]) => ballot !== "none",
    );
    const placed = shown.flatMap(
      ([peer, ballot]): [string, { ballot: Ballot; x: number; y: number }][] => {
        const there = layout.positions.get(peer);
        if (peer === node.id || there === undefined) return [];
        const [dx, dy] = [there.x - at.x, there.y - at.y];
        const angle = Math.atan2(dy, dx);
        // In a small ring, the reply stands in the middle between the nodes, so that it covers no name.
        const away = Math.min(layout.radius * 1.16 + 14, Math.hypot(dx, dy) / 2);
        return [[peer, { ballot, x: away * Math.cos(angle), y: away * Math.sin(angle) }]];
      },
    );
    this.#ballots.draw(picture.members.length > 9 ? [] : placed, (mark, { ballot, x, y }) => {
      mark.draw(ballot, x, y);
    });
  }
}

function shapeOf({ role, life }: NodePicture) {
  return { role, isDown: life !== "running" };
}

/** Only Details shows the timer of a leader's heartbeats. */
function showsTimer({ role }: NodePicture, { showsDetails, lesson }: NodeDrawContext): boolean {
  return showsDetails || (role !== "leader" && lesson?.hasTimers !== false);
}

/**
 * The name as it fits into the circle, in smaller letters if necessary. If the longest name of all nodes could
 * then not be read, all nodes get shorter names. A bare number comes last, because it looks like a term.
 */
function fitName(name: string, names: readonly string[], room: number, wanted: number) {
  const size = fitFontSize(room, names, wanted);
  if (size >= minNameSize) return { text: name, size };
  const sizeOf = (form: ReadonlyMap<string, string>) =>
    fitFontSize(room, [...form.values()], wanted);
  const initialled = initialledNames(names);
  const short = sizeOf(initialled) >= minNameSize ? initialled : shortNames(names);
  const shortSize = Math.max(minNameSize, sizeOf(short));
  const text = cutToFit(short.get(name) ?? name, room, `600 ${shortSize}px`);
  return { text, size: shortSize };
}

/** The font size at which all names fit into the room, but at most `wanted`. */
function fitFontSize(room: number, names: readonly string[], wanted: number): number {
  const widths = names.map((name) => textWidth(name, `600 ${wanted}px`));
  return Math.min(wanted, (wanted * room) / Math.max(1, ...widths));
}

/** Measures the text beside a node. */
export function measureNodeLabel(node: NodePicture, context: NodeDrawContext): NodeLabelSize {
  const { picture, layout, showsDetails } = context;
  const isRunning = node.life === "running";
  const vote = voteText(node, context);
  const title = textWidth(roleText(node, context), fonts.boldLabel);
  const hasBadge = shownBadge(node, context, picture.clock.time) !== undefined;
  // This is the width of the longest text that may come while time goes on. Otherwise the texts
  // would jump about.
  const sub =
    isRunning && node.logged === undefined
      ? node.role === "leader"
        ? `heartbeat in 000 ms`
        : `timeout in 000 ms`
      : timerText(node, picture, 0);
  const isPlain = isRunning && node.role === "follower" && !isHanging(node, picture);
  const isAsking = isRunning && node.role === "candidate";
  return {
    id: node.id,
    ...(showsDetails && { width: Math.max(title, textWidth(sub, fonts.caption)) }),
    titleWidth: title,
    ...(isAsking && { shortWidth: textWidth(shortRoleText(node, picture), fonts.boldLabel) }),
    // The inside is for messages and ballots, unless the text is important.
    isOutsideOnly: isPlain || isAsking,
    weight: isPlain && vote === undefined ? 0 : isRunning ? 2 : 1,
    away: isAsking ? layout.radius * 1.14 + 7 : layout.radius + 10,
    ...(hasBadge && { awayBelow: badgeTop(node, layout) + badgeHeight + 1 }),
  };
}

function shownBadge(
  node: NodePicture,
  { picture, layout, lesson }: NodeDrawContext,
  time: number,
): NodeBadge | undefined {
  return layout.maxBadgeWidth > 0 ? nodeBadge(node, picture, lesson, time) : undefined;
}

/** The badge hangs below the outline, so that it hides no part of the timer. */
function badgeTop({ role, life }: NodePicture, { radius }: RingLayout): number {
  const reach = life !== "running" || role === "follower" ? 1 : role === "leader" ? 0.94 : 1.14;
  return Math.round(reach * radius) + 4;
}

/** The text beside a node. It leaves out what the badge shows. */
function roleText(node: NodePicture, context: NodeDrawContext): string {
  const { picture } = context;
  const showsVotes = shownBadge(node, context, picture.clock.time)?.kind !== "votes";
  return voteText(node, context) ?? shownRoleText(node, picture, { showsVotes });
}

/** While a lesson speaks of votes, a follower's vote takes the place of its role, unless it wears that vote. */
function voteText(node: NodePicture, context: NodeDrawContext): string | undefined {
  const { id, life, role, votedFor } = node;
  const { picture, lesson } = context;
  if (shownBadge(node, context, picture.clock.time)?.kind === "vote") return undefined;
  const isVoter = life === "running" && role === "follower" && votedFor !== null;
  if (lesson?.hasVotes !== true || !isVoter) return undefined;
  return votedFor === id ? "voted for itself" : `voted for ${nodeNameLookup(picture)(votedFor)}`;
}

/** The role without its votes, which the ballots show too. */
function shortRoleText(node: NodePicture, picture: PanelPicture): string {
  return shownRoleText(node, picture, { showsVotes: false });
}

/**
 * A vote: a filled dot with a tick if it was granted, a hollow dot with a cross if it was refused,
 * or an empty dot while there is no reply.
 */
export class BallotMark {
  readonly element = svg("g");
  readonly #dot = svg("path", { d: circle(6) });
  readonly #sign = svg("path");

  constructor() {
    this.element.append(this.#dot, this.#sign);
  }

  draw(ballot: Ballot, x: number, y: number): void {
    setAttributes(this.element, { class: `ballot is-${ballot}` });
    setAttributes(this.#sign, {
      d: ballot === "granted" ? checkMarkPath : ballot === "refused" ? cross(2.2) : "",
    });
    move(this.element, x, y);
  }
}
