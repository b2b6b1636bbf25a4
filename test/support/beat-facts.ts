import { Run, type RunSource } from "../../src/run/index.ts";
import { formatSketchNode } from "../../src/views/panel/lessons/sketch-labels.ts";
import { remainingTimer } from "../../src/views/panel/cluster/node-status.ts";
import type { PanelPicture } from "../../src/views/panel/index.ts";
import { messagePosition } from "../../src/views/panel/ring/message-position.ts";
import { PanelSession, sessionOptionsOf } from "../../src/views/presenter/index.ts";

/** What the simple picture shows at each beat of a run, in short texts. Nodes are in their order. */
export async function beatFacts(source: RunSource<unknown>) {
  const run = new Run(source);
  await run.start(new AbortController().signal);
  const session = new PanelSession(sessionOptionsOf(run));
  return (run.description.beats ?? []).map((_, at) => {
    session.beats.visit(at);
    session.reset();
    const update = session.nextUpdate();
    if (update?.kind !== "opened") throw new Error("the panel was not told the whole picture");
    return factsOf(update.picture);
  });
}

export type BeatFacts = ReturnType<typeof factsOf>;

function factsOf(picture: PanelPicture) {
  const { beat, nodes, clock } = picture;
  if (beat?.sketch == null) throw new Error("this beat has no simple picture");
  const { sketch } = beat;
  const { parts, values, logs, clients, messages, marks, invited } = sketch;
  const each = (text: (node: PanelPicture["nodes"][number]) => string | number, between = " ") =>
    nodes.map(text).join(between);
  const [side] = picture.facts.sides;
  const seen = messages.flatMap((message) => {
    const position = messagePosition(message, clock.time, message.text === "" ? 4 : Infinity);
    const { from, to, text } = message;
    const fate = position?.isLost === true || message.end?.how === "cut" ? " lost" : "";
    return position === null ? [] : `${from}>${to} ${text || "heartbeat"}${fate}`;
  });
  const timers = nodes
    .flatMap((node) => {
      const timer = node.role === "leader" ? null : remainingTimer(node, picture, clock.time);
      return timer === null || !parts.includes("timers") ? [] : { id: node.id, ...timer };
    })
    .toSorted((one, other) => one.part - other.part);
  return {
    text: beat.text,
    parts: parts.join(" "),
    roles: each(({ life, role }) => (life === "running" ? role : "down")),
    labels: each((node) => formatSketchNode(node, sketch, picture).label, ", "),
    terms: each(({ currentTerm }) => currentTerm),
    values: each(({ id }) => values[id] || "-"),
    /** An entry that is not final stands in brackets. */
    logs: each(
      ({ id }) =>
        (logs[id] ?? [])
          .map(({ text, isCommitted }) => (isCommitted ? text : `(${text})`).replace("set ", ""))
          .join(" "),
      ", ",
    ),
    clients: clients
      .flatMap(({ node, state }) => (node === null ? [] : `${state} at ${node}`))
      .join(", "),
    messages: [...new Set(seen)].toSorted().join(", "),
    /** The shortest comes first, in tenths of the longest timeout. */
    timers: timers.map(({ id, part }) => `${id}:${Math.round(part * 10)}`).join(" "),
    cut: side?.nodes.join(" ") ?? "",
    marks: marks.map(({ nodes: group, label }) => `${group.join(" ")}: ${label}`).join(", "),
    invited: invited === null ? "" : invited.kind === "node" ? invited.id : invited.kind,
    answer: beat.guess?.answer ?? "",
  };
}
