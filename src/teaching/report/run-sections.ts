import type { Member } from "../../cluster/index.ts";
import type { History } from "../../run/history/index.ts";
import type { FolderView } from "../../sources/files/index.ts";
import { isOfLinks, isSameWork, linksText } from "../../views/presenter/index.ts";
import { eventText, type Words } from "../../views/wording/sentences/index.ts";
import { stepTexts } from "../../views/wording/narrator/index.ts";
import type { TraceAbout, TraceEvent } from "../../trace/index.ts";
import { timeText } from "../../views/wording/index.ts";
import { clusterCaption, electionText, logsCaption, successionText } from "./captions.ts";
import { outputIn, showsCrash } from "./file-output.ts";
import { firstWrite } from "./first-write.ts";
import type { Block, Section } from "./model.ts";
import { comparisonsOf, type StoredNodeFiles } from "./node-files.ts";
import type { Figures, PictureSpan } from "./pictures.ts";
import {
  fallWithoutHeir,
  leadsAlready,
  settledAt,
  successionToTell,
  wonElections,
  type Deed,
  type Story,
} from "./story.ts";
import { electionsTable, entriesTable, membersTable } from "./tables.ts";
import type { QuotedOutput } from "./quoted-output.ts";
import { withoutPaths } from "./without-paths.ts";

/** The data from which the sections of a run's report are made. */
export interface Telling {
  readonly story: Story;
  /** The members of the cluster at the end of the story. */
  readonly members: readonly Member[];
  readonly nodeOutputs: QuotedOutput;
  readonly figures: Figures;
  readonly words: Words;
}

/**
 * In milliseconds. A picture covers at most this time, because the panel knows no older messages
 * (`messagesAround`).
 */
const longestSpan = 18_000;

export function clusterSection(
  { story, members, words }: Telling,
  run: TraceAbout["run"],
): Section {
  const { say } = words;
  const { timing } = story.history.moment(story.to);
  const texts = [sourceText(run, story, words)];
  if (timing !== null) {
    const { electionTimeoutMillis: timeout, heartbeatMillis } = timing;
    texts.push(
      say(
        "The leader sends a heartbeat every {0} ms. A follower that hears from no leader for {1} to {2} ms starts an election.",
        heartbeatMillis,
        timeout.min,
        timeout.max,
      ),
    );
  }
  const { history, from, to } = story;
  const lasted = history.timeAt(to) - history.timeAt(from + 1);
  texts.push(say("The run lasts {0}.", timeText(lasted, 100)));
  const blocks: readonly Block[] = [
    { kind: "paragraph", text: texts.filter((text) => text !== "").join(" ") },
    membersTable(story, members, words),
  ];
  return { heading: say("The cluster"), blocks };
}

function sourceText(run: TraceAbout["run"], { test }: Story, { say }: Words): string {
  if (run?.kind === "ownNodes") {
    return say(
      "The nodes are the program “{0}”, on the wire {1}. Raft Lab saw only their messages and their output: roles, terms and logs are concluded from the messages, and the tables of node output tell them in Raft Lab's words.",
      run.name,
      run.wire,
    );
  }
  const name = run?.kind === "recording" ? run.test : test?.name;
  if (test !== undefined && name !== undefined) {
    return say("This is a recording of the test {0} of a Raft implementation in Go.", test.name);
  }
  switch (run?.kind) {
    case "live":
      return say("The nodes talk over sockets and keep their logs in files.");
    case "simulation":
      return say("The cluster is simulated.");
    case "scenario":
      return say("The cluster is simulated and follows the lesson “{0}”.", run.name);
    default:
      return "";
  }
}

export function firstElectionSection({ story, figures, words }: Telling): Section {
  const { say } = words;
  const heading = say("The first election");
  const [first] = wonElections(story);
  if (first === undefined) {
    return { heading, blocks: [paragraph(say("No leader was elected in this run."))] };
  }
  if (leadsAlready(story, first)) {
    const { from, history } = story;
    const text = say("The beginning of the run was not kept, so the first election is missing.");
    const caption = clusterCaption(history.moment(from), words);
    return {
      heading: say("The first leader"),
      blocks: [paragraph(text), figures.draw({ kind: "cluster", seq: from, caption })],
    };
  }
  const settled = settledAt(story, first);
  const moment = story.history.moment(settled);
  const span = reportSpanOf(story.history, first.candidates[0] ?? first.leader, settled);
  return {
    heading,
    blocks: [
      figures.draw({ kind: "time", seq: settled, span, caption: electionText(first, words) }),
      figures.draw({ kind: "cluster", seq: settled, caption: clusterCaption(moment, words) }),
    ],
  };
}

/**
 * Tells what happened after the first leader: its crash and the next election, or that no other node was
 * elected.
 */
export function successionSection(telling: Telling): Section {
  const { story, figures, words } = telling;
  const { say, nameOf } = words;
  const told = successionToTell(story);
  if (told === undefined) return withoutSuccession(telling);
  const { before, next, fall } = told;
  const { history } = story;
  const settled = settledAt(story, next);
  const [name, heir] = [nameOf(before.leader.node), nameOf(next.leader.node)];
  const start =
    fall ?? story.elections.find(({ term }) => term > before.term)?.candidates[0] ?? next.leader;
  const took = timeText(next.leader.time - start.time, 10);
  const terms = next.term - before.term;
  const heading =
    fall === null ? say("The next leader") : say("The crash of {0} and the next election", name);
  const first =
    fall === null
      ? say(
          "{0} becomes leader in term {1}. It replaces {2}, the leader of term {3}.",
          heir,
          next.term,
          name,
          before.term,
        )
      : say("{0} crashes at {1}.", name, timeText(fall.time, 10));
  const second = say("{0} is elected {1} later, in term {2}.", heir, took, next.term);
  const lost =
    terms === 1
      ? ""
      : terms === 2
        ? say("No candidate wins the term in between.")
        : say("No candidate wins the {0} terms in between.", terms - 1);
  const span = reportSpanOf(history, start, settled);
  const reasons = whyTexts(telling, before.leader.seq, next.leader.seq);
  return {
    heading,
    blocks: [
      paragraph([first, ...(fall === null ? [] : [second]), lost].join(" ").trim()),
      ...(reasons.length === 0 ? [] : [{ kind: "list", items: reasons } as const]),
      figures.draw({
        kind: "time",
        seq: settled,
        span,
        caption: successionText(story, told, words),
      }),
      figures.draw({
        kind: "cluster",
        seq: settled,
        caption: clusterCaption(history.moment(settled), words),
      }),
    ],
  };
}

function withoutSuccession({ story, figures, words }: Telling): Section {
  const { say, nameOf } = words;
  const fall = fallWithoutHeir(story);
  if (fall === undefined) {
    const text = say("The leader does not change for the rest of the run.");
    const isLed = wonElections(story).length > 0;
    return { heading: say("After the election"), blocks: isLed ? [paragraph(text)] : [] };
  }
  const { history, to } = story;
  const text = say(
    "The leader, {0}, crashes at {1}. No new leader is elected after that.",
    nameOf(fall.node),
    timeText(fall.time, 10),
  );
  const caption = clusterCaption(history.moment(to), words);
  return {
    heading: say("The crash of {0}", nameOf(fall.node)),
    blocks: [paragraph(text), figures.draw({ kind: "cluster", seq: to, caption })],
  };
}

/**
 * Shows each node's output before and after the crash of the leader. If the cluster was stopped and started
 * since, only the files on disk have that crash.
 */
export function outputSection(
  { story, members, nodeOutputs, words }: Telling,
  files: FolderView | null,
): Section {
  const { say, nameOf } = words;
  const { from, to } = story;
  const heading = say("Node output");
  const nodes = [
    ...new Set([...members.map(({ id }) => id), ...story.history.moment(to).view.nodes.keys()]),
  ].map(nameOf);
  const fall = successionToTell(story)?.fall ?? fallWithoutHeir(story);
  if (fall !== undefined) {
    const name = nameOf(fall.node);
    const before = nodeOutputs.columns(nodes, from, fall.seq, say("Before {0} crashes", name));
    const after = nodeOutputs.columns(nodes, fall.seq, to, say("After {0} crashes", name));
    return { heading, blocks: [...before, ...after] };
  }
  if (files !== null && showsCrash(files, words)) {
    const text = say("This output comes from the node files, which go further back than the run.");
    return { heading, blocks: [paragraph(text), ...outputIn(files, words)] };
  }
  return { heading, blocks: nodeOutputs.columns(nodes, from, to, say("The output of each node")) };
}

const mostReasons = 6;

/** Explains why nodes became candidates between two leaders, and why the new leader won. */
function whyTexts({ story, words }: Telling, from: number, to: number): readonly string[] {
  const deeds = story.elections
    .flatMap(({ candidates, leader }) => [...candidates, ...(leader === null ? [] : [leader])])
    .filter(({ seq }) => seq > from && seq <= to)
    .toSorted((one, other) => one.seq - other.seq);
  const shown =
    deeds.length <= mostReasons ? deeds : [...deeds.slice(0, 2), ...deeds.slice(2 - mostReasons)];
  return shown.flatMap(({ seq }) => {
    const [why] = stepTexts(story.history.stepBehind(seq), words);
    if (why === undefined) return [];
    return [
      why.section === "" ? why.text : words.say("{0} (Raft paper {1})", why.text, why.section),
    ];
  });
}

const mostIncidents = 16;

/** Lists the elections, the crashes and restarts of nodes, and the changes of the network. */
export function historySection({ story, figures, words }: Telling): Section {
  const { say } = words;
  const { parted, history } = story;
  const groups = inGroups(story.incidents);
  const rows = groups.slice(0, mostIncidents).map((group) => {
    const [first] = group;
    const text = isOfLinks(group) ? linksText(group, words) : eventText(first, words);
    return [timeText(first.time, 10), first.kind === "failed" ? withoutPaths(text) : text];
  });
  const columns = [
    { title: say("Time"), looks: "number" },
    { title: say("What happens") },
  ] as const;
  const caption = say("Crashes, restarts and network changes");
  const left = groups.length - rows.length;
  return {
    heading: say("Elections and faults"),
    blocks: [
      ...electionsTable(story, words),
      ...(rows.length === 0 ? [] : [{ kind: "table", caption, columns, rows } as const]),
      ...(left > 0 ? [paragraph(say("The table leaves out {0} later events.", left))] : []),
      ...(parted === null
        ? []
        : [
            figures.draw({
              kind: "cluster",
              seq: parted,
              caption: clusterCaption(history.moment(parted), words),
            }),
          ]),
    ],
  };
}

type Group = readonly [TraceEvent, ...TraceEvent[]];

/**
 * Groups the events that one action causes. For example, several links that are cut together make one row.
 */
function inGroups(events: readonly TraceEvent[]): readonly Group[] {
  const groups: [TraceEvent, ...TraceEvent[]][] = [];
  for (const event of events) {
    const group = groups.at(-1);
    const before = group?.at(-1);
    if (group !== undefined && before !== undefined && isSameWork(before, event)) group.push(event);
    else groups.push([event]);
  }
  return groups;
}

export function entriesSection({ story, nodeOutputs, figures, words }: Telling): Section {
  const { say } = words;
  const { history, to } = story;
  const moment = history.moment(to);
  const known = history.isObserved ? "notAtAll" : "wholly";
  const caption = logsCaption(moment, known, words);
  const write = firstWrite(story);
  return {
    heading: say("The entries"),
    blocks: [
      figures.draw({ kind: "logs", seq: to, caption }),
      ...entriesTable(story, known, words),
      ...(write === undefined
        ? []
        : nodeOutputs.of(write.events, say("Node output about entry {0}", write.index))),
    ],
  };
}

export function filesSection(files: readonly StoredNodeFiles[], words: Words): Section {
  const { say } = words;
  if (files.length === 0) return { heading: "", blocks: [] };
  return {
    heading: say("What each node has stored"),
    blocks: [
      paragraph(
        say(
          "The .log file holds the entries, .state_machine holds the values that they set, and .storage holds the term and the vote.",
        ),
      ),
      ...comparisonsOf(files, words),
    ],
  };
}

export function leftOutSection(texts: readonly string[], { say }: Words): Section {
  const blocks = texts.length === 0 ? [] : [paragraph(texts.join(" "))];
  return { heading: say("What this report leaves out"), blocks };
}

export function reportSpanOf(
  history: History,
  { time }: Pick<Deed, "time">,
  until: number,
): PictureSpan {
  const to = history.timeAt(until);
  const margin = (to - time) / 20;
  return { from: Math.max(time - margin, to - longestSpan), to: to + margin };
}

export function paragraph(text: string): Block {
  return { kind: "paragraph", text };
}
