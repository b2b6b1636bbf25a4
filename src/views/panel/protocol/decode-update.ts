import * as v from "valibot";
import {
  aboutSchema,
  diagnosisSchema,
  figureRules,
  sourcePlaceSchema,
} from "../../../trace/index.ts";
import type { PanelUpdate } from "./protocol.ts";

const text = v.string();
const number = v.number();
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const list = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());
const orNull = <Item extends v.GenericSchema>(item: Item) => v.nullable(item);

const roleKind = v.picklist(["follower", "candidate", "leader"]);
const messageKind = v.picklist([
  "RequestVote",
  "RequestVoteReply",
  "AppendEntries",
  "AppendEntriesReply",
  "PreVote",
  "PreVoteReply",
  "TimeoutNow",
  "ReadIndex",
  "ReadIndexReply",
  "InstallSnapshot",
  "InstallSnapshotReply",
]);

const why = list(v.object({ text, section: text }));

const source = v.object({
  about: orNull(aboutSchema),
  state: v.picklist(["running", "paused", "ended"]),
  hasControl: v.boolean(),
  isGuided: v.boolean(),
  isObserved: v.boolean(),
  without: why,
  advice: v.exactOptional(text),
  file: v.exactOptional(v.object({ name: text, date: orNull(number), problem: orNull(text) })),
  lesson: v.exactOptional(
    v.object({
      shows: text,
      total: orNull(count),
      isByHand: v.exactOptional(v.literal(true)),
      caption: v.exactOptional(orNull(text)),
    }),
  ),
  group: v.exactOptional(text),
  diagnoses: v.exactOptional(list(diagnosisSchema)),
  remarks: v.exactOptional(list(text)),
  guesses: v.exactOptional(list(v.object({ name: text, kind: text, isCorrected: v.boolean() }))),
  missing: v.exactOptional(list(text)),
  warnings: v.exactOptional(list(v.object({ text, lastLines: list(text) }))),
  verdict: v.exactOptional(
    v.object({
      outcome: orNull(v.picklist(["passed", "failed", "unfinished"])),
      complaint: v.exactOptional(text),
    }),
  ),
});

const member = v.object({ id: text, name: text, address: text });

const timing = v.object({
  electionTimeoutMillis: v.object({ min: number, max: number }),
  heartbeatMillis: number,
});

const clock = v.object({
  position: v.picklist(["live", "past"]),
  time: number,
  seq: count,
  count,
  end: number,
  runs: v.boolean(),
  speed: number,
});

const node = v.object({
  id: text,
  life: v.picklist(["running", "crashed", "failed"]),
  failure: orNull(text),
  role: roleKind,
  leaderId: orNull(text),
  currentTerm: count,
  votedFor: orNull(text),
  lastLogIndex: count,
  lastLogTerm: count,
  savedIndex: count,
  commitIndex: count,
  lastApplied: count,
  electionDeadline: orNull(number),
  heartbeatDeadline: orNull(number),
  ballots: orNull(v.record(text, v.picklist(["granted", "refused", "none"]))),
  // The indexes of a student's program may be below 0.
  peers: orNull(v.record(text, v.object({ nextIndex: number, matchIndex: number }))),
  configuration: v.object({ voters: list(text), outgoing: list(text), learners: list(text) }),
});

const flight = v.object({
  id: count,
  kind: messageKind,
  from: text,
  to: text,
  term: count,
  success: orNull(v.boolean()),
  entries: count,
  label: text,
  sent: number,
  arrival: orNull(number),
  end: orNull(
    v.object({
      time: number,
      how: v.picklist(["received", "lost", "cut", "down", "disconnected", "byHand"]),
    }),
  ),
});

const cutLinks = list(v.object({ from: text, to: text }));

const disturbances = list(
  v.object({
    from: orNull(text),
    to: orNull(text),
    delay: v.object({ min: number, max: number }),
    loss: number,
  }),
);

const logTable = v.object({
  first: count,
  last: count,
  rows: v.record(text, list(v.nullable(count))),
  commands: list(text),
  others: list(v.object({ node: text, index: count, command: text })),
});

const termSpan = v.object({ term: count, from: number });
const stretch = v.object({
  from: number,
  what: v.picklist(["follower", "candidate", "leader", "down"]),
  term: count,
});
const mark = v.object({
  kind: v.picklist([
    "election",
    "leader",
    "crash",
    "restart",
    "submit",
    "commit",
    "cut",
    "heal",
    "violation",
  ]),
  time: number,
  seq: count,
  text,
});
const lanes = v.record(text, list(stretch));
const chapters = v.exactOptional(
  list(
    v.object({
      name: text,
      from: number,
      seq: count,
      end: orNull(
        v.object({ time: number, seq: count, outcome: v.picklist(["passed", "failed"]) }),
      ),
    }),
  ),
);

const timeline = v.object({
  start: number,
  forgotten: count,
  end: number,
  terms: list(termSpan),
  marks: list(mark),
  lanes,
  chapters,
});
const timelineChange = v.object({
  start: number,
  forgotten: count,
  end: number,
  terms: v.exactOptional(list(termSpan)),
  marks: v.exactOptional(list(mark)),
  lanes: v.exactOptional(lanes),
  chapters,
});

const eventLine = v.object({
  seq: count,
  time: number,
  icon: v.picklist([
    "crash",
    "start",
    "timeout",
    "vote",
    "leader",
    "send",
    "receive",
    "lost",
    "store",
    "commit",
    "apply",
    "client",
    "refuse",
    "cut",
    "clock",
    "term",
    "violation",
    "note",
  ]),
  text,
  section: text,
});

const finding = v.object({
  check: text,
  text,
  details: text,
  section: text,
  seq: count,
  because: list(v.object({ seq: count, text })),
  isHint: v.exactOptional(v.boolean()),
  method: v.exactOptional(text),
  place: v.exactOptional(sourcePlaceSchema),
  hang: v.exactOptional(v.object({ node: text, time: number })),
});

const reason = v.object({ seq: count, why });

const entry = v.object({ index: count, term: count, text });
const pair = v.pipe(v.tuple([text, text]), v.readonly());

const moment = { seq: count, time: number };
const printLine = v.object({
  kind: v.literal("print"),
  ...moment,
  by: orNull(text),
  isLeftOver: v.boolean(),
  text,
  file: text,
  line: count,
});
const prints = orNull(
  v.object({
    count,
    choice: v.object({ isAlone: v.boolean(), node: orNull(text), filter: text }),
    lines: list(
      v.variant("kind", [printLine, v.object({ kind: v.literal("folded"), ...moment, count })]),
    ),
  }),
);
const printMarks = orNull(
  v.object({
    times: list(number),
    inLanes: list(v.object({ node: text, ...moment, text, count })),
  }),
);
const otherChanges = orNull(v.object({ count, seq: count }));
const program = v.object({
  variables: list(v.object({ name: text, value: text, before: orNull(text) })),
  indexShift: number,
  changed: orNull(v.object(moment)),
  past: orNull(
    v.object({
      name: text,
      changes: list(v.object({ ...moment, value: orNull(text), before: orNull(text) })),
      earlier: otherChanges,
      later: otherChanges,
    }),
  ),
  prints: list(printLine),
});

const detail = v.variant("kind", [
  v.object({
    kind: v.literal("node"),
    node: text,
    entries: list(entry),
    earlier: count,
    state: list(pair),
    program: v.exactOptional(program),
  }),
  v.object({
    kind: v.literal("entry"),
    index: count,
    copies: list(
      v.object({
        node: text,
        entry: orNull(entry),
        isUp: v.boolean(),
        isSaved: v.boolean(),
        isCommitted: v.boolean(),
        isApplied: v.boolean(),
      }),
    ),
    why,
  }),
  v.object({
    kind: v.literal("message"),
    flight,
    fields: list(pair),
    original: v.exactOptional(v.object({ method: text, fields: list(pair) })),
    why,
  }),
]);

const tour = v.object({
  stop: count,
  count,
  title: text,
  text: list(text),
  section: text,
  focus: orNull(v.picklist(["ring", "logTable", "timeline"])),
  isEnd: v.boolean(),
});

const prediction = v.variant("kind", [
  v.object({ kind: v.literal("coming") }),
  v.object({
    kind: v.literal("asked"),
    question: text,
    choices: list(v.object({ text, node: orNull(text) })),
  }),
  v.object({ kind: v.literal("waiting"), question: text, guess: orNull(text) }),
  v.object({
    kind: v.literal("shown"),
    question: text,
    guess: orNull(text),
    isRight: v.boolean(),
    answer: text,
    why: text,
  }),
]);

const run = v.object({
  id: count,
  name: text,
  isShown: v.boolean(),
  from: orNull(v.object({ id: count, seq: count, time: number })),
  difference: orNull(v.object({ seq: count, time: number, here: text, there: text })),
});

const rule = v.picklist(figureRules);

const aids = {
  bookmarks: list(v.object({ seq: count, time: v.number(), text })),
  rules: v.object({ followed: list(rule), counts: v.record(rule, count) }),
  outlook: v.object({
    about: v.picklist(["cluster", "node", "entry"]),
    lines: list(v.object({ text, section: text, at: v.nullable(v.number()) })),
  }),
  replaced: text,
};

const changedAids = {
  bookmarks: v.exactOptional(aids.bookmarks),
  rules: v.exactOptional(aids.rules),
  outlook: v.exactOptional(aids.outlook),
  replaced: v.exactOptional(aids.replaced),
};

const momentParts = {
  ...aids,
  source,
  members: list(member),
  timing,
  clock,
  nodes: list(node),
  flights: list(flight),
  cutLinks,
  disturbances,
  logTable,
  messages: list(flight),
  events: list(eventLine),
  event: orNull(eventLine),
  reason: orNull(reason),
  prints,
  printMarks,
  findings: list(finding),
  detail: orNull(detail),
  tour: orNull(tour),
  prediction: orNull(prediction),
  runs: list(run),
};

const picture = v.object({ ...momentParts, timeline });

const change = v.object({
  ...changedAids,
  source: v.exactOptional(source),
  members: v.exactOptional(list(member)),
  clock: v.exactOptional(clock),
  nodes: v.exactOptional(list(node)),
  flights: v.exactOptional(list(flight)),
  landed: v.exactOptional(list(count)),
  cutLinks: v.exactOptional(cutLinks),
  disturbances: v.exactOptional(disturbances),
  logTable: v.exactOptional(logTable),
  timeline: v.exactOptional(timelineChange),
  events: v.exactOptional(list(eventLine)),
  event: v.exactOptional(orNull(eventLine)),
  reason: v.exactOptional(orNull(reason)),
  prints: v.exactOptional(prints),
  printMarks: v.exactOptional(printMarks),
  findings: v.exactOptional(list(finding)),
  detail: v.exactOptional(orNull(detail)),
  tour: v.exactOptional(orNull(tour)),
  prediction: v.exactOptional(orNull(prediction)),
  runs: v.exactOptional(list(run)),
});

const strings = v.record(text, text);

const update = v.variant("kind", [
  v.object({
    kind: v.literal("closed"),
    why: v.picklist(["noCluster", "starting", "stopping", "untrusted"]),
    hasLastRun: v.exactOptional(v.boolean()),
    strings,
  }),
  v.object({ kind: v.literal("opened"), run: text, picture, strings }),
  v.object({
    kind: v.literal("moved"),
    picture: v.object(momentParts),
    timeline: v.exactOptional(timelineChange),
  }),
  v.object({ kind: v.literal("changed"), change }),
  v.object({ kind: v.literal("refused"), text }),
]);

/** Decodes an update from the host; undefined if we do not know it. */
export function decodePanelUpdate(raw: unknown): PanelUpdate | undefined {
  const { success, output } = v.safeParse(update, raw);
  return success ? output : undefined;
}
