import { addToGroup, getOrInsert } from "../../../platform/index.ts";
import type { Millis } from "../../../raft/index.ts";
import {
  abbreviateFields,
  isFields,
  type ServiceFact,
  type FieldValue,
} from "../../message-checks/index.ts";
import {
  entryOutcomeOf,
  type RequestAttempt,
  type ServerLife,
  type ServiceGroup,
  type ServiceHistory,
  type ServiceRequest,
} from "../service/index.ts";
import type { Answer, TraceEvent } from "../../../trace/index.ts";
import { GobDecoder } from "./gob.ts";
import type { GroupMember, GroupRecordRouter } from "./group-record-router.ts";
import type { RawRecord } from "./records.ts";

type RecordOf<Kind> = Extract<RawRecord, { readonly kind: Kind }>;
type Proposed = Extract<RecordOf<"request">, { readonly step: "proposed" }>;

/** A try that has not ended. */
interface OpenAttempt {
  readonly attempt: RequestAttempt;
  readonly method: string;
  /** Undefined until we know whose try it is. */
  request?: ServiceRequest;
}

/** A request keeps this many tries. Those without an entry are dropped first. */
const maxAttempts = 24;

/** The ledger stops after it has kept about this many bytes. */
const largestLedger = 256 * 1024 * 1024;
const bytesOfRecord = 300;

/** Follows the requests of one test through a lab on top of Raft, in all its groups. */
export class RequestLedger {
  /** The stacks when the test failed, or else the last ones before its end. */
  stacks = "";
  /** How many times a node has started again. */
  restarts = 0;
  readonly groups = new Map<string, ServiceGroup>();
  readonly #members: GroupRecordRouter;
  readonly #shown: string;
  readonly #began: number;
  readonly #gob = new GobDecoder();
  readonly #requests = new Map<number, ServiceRequest>();
  readonly #open = new Map<number, OpenAttempt>();
  /** The tries whose events may still come, by the id of their action. */
  readonly #traced = new Map<string, RequestAttempt>();
  readonly #lives = new Map<number, ServerLife>();
  /** The newest life of each node. */
  readonly #newest = new Map<string, ServerLife>();
  #now: Millis = 0;
  #end: Millis | undefined;
  #order = 0;
  #size = 0;
  #statement: number | undefined;
  #hasStarts = false;

  /** `began` is the time of the test's first record. The trace has the group `shown`. */
  constructor(members: GroupRecordRouter, shown: string, began: number) {
    [this.#members, this.#shown, this.#began] = [members, shown, began];
  }

  /** Undefined if the test had too many requests. */
  get history(): ServiceHistory | undefined {
    if (this.#size > largestLedger) return undefined;
    const requests = [...this.#requests.values()];
    return { requests, end: this.#end ?? this.#now, hasStarts: this.#hasStarts };
  }

  /** Takes a record after `GroupRecordRouter` has seen it. Returns what the trace shows of it. */
  take(record: RawRecord): readonly ServiceFact[] {
    if (this.#size > largestLedger) return [];
    if (record.kind === "position") this.#statement = record.statement;
    this.#now = Math.max(this.#now, (record.micros - this.#began) / 1000);
    switch (record.kind) {
      case "request":
        return this.#step(record);
      case "call":
        this.#call(record);
        return [];
      case "arrived":
      case "answered":
      case "returned":
        return this.#follow(record);
      default:
        this.#note(record);
        return [];
    }
  }

  /** Takes an event of a group's own trace, whose test has begun at the time `began`. */
  see(event: TraceEvent, group: string, began: Millis): void {
    if (event.kind === "roleChanged" || event.kind === "termChanged") {
      const isLeader = event.kind === "roleChanged" && event.role === "leader";
      const [node, time] = [Number(event.node.slice(1)), event.time - began];
      this.#groupOf(group).turns.push({ node, time, term: event.term, isLeader });
    }
    const action = event.kind === "requested" ? event.requests[0]?.id : undefined;
    const attempt = this.#traced.get((event.kind === "answered" ? event.action : action) ?? "");
    if (attempt !== undefined) attempt.seq = event.seq + 1;
  }

  #note(record: RawRecord): void {
    if (record.kind === "member") this.#beginLife(record.life);
    if (record.kind === "applied") this.#apply(record);
    if (record.kind === "testEnded") this.#end ??= this.#now;
    if (record.kind === "stacks" && this.#end === undefined) {
      this.stacks = record.text || this.stacks;
      if (record.isFatal === true) this.#end = this.#now;
    }
    if (record.kind === "service" && record.happened.kind === "snapshotTaken") {
      const member = this.#members.ofLife(record.happened.node);
      if (member !== undefined) this.#groupOf(member.group).snapshots.add(record.happened.index);
    }
    if (record.kind === "control" && record.method === "DeleteServer") {
      const member = this.#members.ofServer(record.values[0] ?? "");
      const life = member && this.#newest.get(keyOf(member));
      if (life !== undefined) life.until ??= this.#now;
    }
  }

  #groupOf(name: string): ServiceGroup {
    return getOrInsert(this.groups, name, () => {
      return { name, proposed: new Map(), committed: new Map(), snapshots: new Set(), turns: [] };
    });
  }

  #beginLife(number: number): void {
    const member = this.#members.ofLife(number);
    if (member === undefined) return;
    const life = { since: this.#now, applied: new Map(), loads: [] };
    if (this.#newest.has(keyOf(member))) this.restarts++;
    this.#lives.set(number, life);
    this.#newest.set(keyOf(member), life);
  }

  #apply({ node: number, command, index, snapshot }: RecordOf<"applied">): void {
    const [life, member] = [this.#lives.get(number), this.#members.ofLife(number)];
    if (life === undefined || member === undefined) return;
    const { committed, snapshots } = this.#groupOf(member.group);
    // A service ignores a snapshot that brings nothing new.
    if (snapshot !== null && !life.applied.has(snapshot.index)) {
      life.loads.push({ time: this.#now, index: snapshot.index });
    }
    if (command === null || index <= 0) return;
    const isFirst = life.applied.size + life.loads.length === 0;
    if (isFirst && snapshots.has(index - 1))
      life.loads.push({ time: life.since, index: index - 1 });
    if (!life.applied.has(index)) life.applied.set(index, this.#now);
    if (!committed.has(index)) committed.set(index, command);
  }

  #step(record: RecordOf<"request">): readonly ServiceFact[] {
    const open = this.#open.get(record.id);
    const statement = this.#statement;
    if (record.step === "proposed") return this.#propose(record);
    if (record.step === "asked") this.#ask(record.id, record);
    if (record.step === "entered" && open) open.attempt.goroutine = record.goroutine;
    if (record.step === "left" && open) open.attempt.exit ??= { ...record.exit, statement };
    if (record.step === "tried") {
      const request = this.#requests.get(record.request);
      // A sharded clerk also asks the controller where its key is.
      const isAside = this.#shown !== "" && open?.attempt.group.name.startsWith("controller");
      if (open && request && isAside !== true) this.#add(open, request);
    }
    const request = this.#requests.get(record.id);
    if (record.step !== "answered" || request === undefined) return [];
    const [time, { values }, exit] = [this.#now, record, { ...record.exit, statement }];
    request.response = { time, order: this.#order++, values, exit };
    this.#size += values.join("").length;
    // Only a Submit of the test itself is its own try.
    if (open === undefined) return [];
    this.#open.delete(record.id);
    Object.assign(open.attempt, { exit, returned: { time, isOk: true } });
    return this.#reply(open.attempt, values.join(", "), values[0] === "ErrWrongLeader");
  }

  #ask(id: number, asked: Pick<ServiceRequest, "clerk" | "goroutine" | "method" | "values">) {
    const { clerk, goroutine, method, values } = asked;
    const when = { time: this.#now, order: this.#order++ };
    const request = { clerk, goroutine, method, values, ...when, attempts: [], omitted: 0 };
    this.#requests.set(id, request);
    this.#size += bytesOfRecord + values.join("").length;
    return request;
  }

  #call({ id, end, method, data }: RecordOf<"call">): void {
    const member = method.startsWith("Raft.") ? undefined : this.#members.atEnd(end);
    if (member === undefined) return;
    const fields = () => fieldsTextOf(this.#valueOf(data.bytes));
    this.#openAttempt(id, member, method.slice(method.lastIndexOf(".") + 1), fields);
  }

  #openAttempt(id: number, { group, node }: GroupMember, method: string, fields: () => string) {
    const attempt = { id, number: 1, group: this.#groupOf(group), node, time: this.#now, fields };
    const open: OpenAttempt = { attempt: { ...attempt, entries: [] }, method };
    this.#open.set(id, open);
    return open;
  }

  #add(open: OpenAttempt, request: ServiceRequest): void {
    const { attempts } = request;
    open.request = request;
    open.attempt.number = attempts.push(open.attempt) + request.omitted;
    if (attempts.length <= maxAttempts) return void (this.#size += bytesOfRecord);
    const isOver = ({ returned }: RequestAttempt) => returned !== undefined;
    const idle = attempts.findIndex((each) => isOver(each) && each.entries.length === 0);
    const [dropped] = attempts.splice(idle === -1 ? maxAttempts / 2 : idle, 1);
    this.#traced.delete(`client-${dropped?.id}`);
    request.omitted++;
  }

  #follow(record: RecordOf<"arrived" | "answered" | "returned">): readonly ServiceFact[] {
    const open = this.#open.get(record.id);
    if (open === undefined) return [];
    const { attempt, method, request } = open;
    if (record.kind === "arrived") {
      // Another server, or a controller, has no clerk that we know.
      if (!request)
        this.#add(open, this.#ask(attempt.id, { clerk: 0, goroutine: 0, method, values: [] }));
      return this.#arrive(open, this.#newest.get(keyOf({ ...attempt, group: attempt.group.name })));
    }
    if (record.kind === "returned") {
      attempt.returned = { time: this.#now, isOk: record.isOk };
      this.#open.delete(record.id);
      // A call without a clerk matters only while it waits.
      if (this.#end === undefined && this.#requests.delete(record.id))
        this.#traced.delete(`client-${record.id}`);
      return [];
    }
    if (!record.isOk) return [];
    const reply = this.#valueOf(record.data.bytes);
    return this.#reply(attempt, fieldsTextOf(reply), saysWrongLeader(reply));
  }

  #arrive(
    { attempt, method, request }: OpenAttempt,
    life: ServerLife | undefined,
  ): readonly ServiceFact[] {
    if (life !== undefined) attempt.life = life;
    if (attempt.group.name !== this.#shown) return [];
    const { id, node, number, fields } = attempt;
    const { clerk = 0 } = request ?? {};
    this.#traced.set(`client-${id}`, attempt);
    const command = JSON.stringify({
      [method]: fields(),
      ...(clerk !== 0 && { clerk, try: number }),
    });
    return [{ kind: "clientCalled", node, id, command }];
  }

  #reply(attempt: RequestAttempt, fields: string, isRefusal: boolean): readonly ServiceFact[] {
    attempt.reply = { time: this.#now, fields };
    const response =
      attempt.group.name === this.#shown ? responseTo(attempt, isRefusal) : undefined;
    return response
      ? [{ kind: "clientAnswered", node: attempt.node, id: attempt.id, answer: response }]
      : [];
  }

  #propose({ id, life: number, isLeader, index, term, command }: Proposed): readonly ServiceFact[] {
    const [member, life] = [this.#members.ofLife(number), this.#lives.get(number)];
    if (member === undefined) return [];
    this.#hasStarts = true;
    const submit = this.#requests.get(id);
    const facts: ServiceFact[] = [];
    if (submit?.method === "Submit" && submit.attempts.length === 0) {
      const made = this.#openAttempt(id, member, submit.method, () => submit.values.join());
      this.#add(made, submit);
      facts.push(...this.#arrive(made, life));
    }
    if (!isLeader) return facts;
    const own = this.#open.get(id);
    const isSure = own !== undefined && own.attempt.life === life;
    const open = isSure ? own : this.#fittingAttempt(life, command);
    const entry = { index, term, command, request: open?.request, isSure };
    open?.attempt.entries.push(entry);
    addToGroup(this.#groupOf(member.group).proposed, index, entry);
    this.#size += bytesOfRecord;
    return facts;
  }

  /** A service may hand a request to another goroutine, which calls `Start`. Then only the values tie the two. */
  #fittingAttempt(life: ServerLife | undefined, command: string): OpenAttempt | undefined {
    const waiting = [...this.#open.values()].filter(({ attempt }) => {
      return attempt.life === life && attempt.reply === undefined && attempt.entries.length === 0;
    });
    const fitting = waiting.filter(({ request }) => {
      const values = request?.values.slice(0, 2).filter((value) => value !== "") ?? [];
      const isIn = (value: string) =>
        [",", "}"].some((end) => command.includes(`: ${value}${end}`));
      return values.length > 0 && values.every(isIn);
    });
    for (const { attempt } of waiting) attempt.mayHaveEntry = true;
    return fitting.length === 1 ? fitting[0] : undefined;
  }

  /** Some clients make a new end for each call. So the decoder must not keep a blob for each stream. */
  #valueOf(bytes: Buffer): FieldValue {
    return this.#gob.values({ stream: "", number: 0, bytes, runs: [0, bytes.length] })?.[0] ?? null;
  }
}

function keyOf({ group, node }: GroupMember): string {
  return `${group} ${node}`;
}

function fieldsTextOf(value: FieldValue): string {
  const fields = isFields(value) ? abbreviateFields(value).filter(([, text]) => text !== "") : [];
  return fields.map(([name, text]) => `${name}: ${text}`).join(", ");
}

/** The labs say it with the error `ErrWrongLeader`, or with the field `WrongLeader`. */
function saysWrongLeader(reply: FieldValue): boolean {
  if (!isFields(reply)) return false;
  return reply["WrongLeader"] === true || reply["Err"] === "ErrWrongLeader";
}

/** The reply in the words of a trace; undefined if neither the reply nor its entry says what it means. */
function responseTo(
  { entries, group, life }: RequestAttempt,
  isRefusal: boolean,
): Answer | undefined {
  const entry = entries.at(-1);
  const isApplied = entry?.isSure === true && life?.applied.has(entry.index) === true;
  const fate = isApplied ? entryOutcomeOf(entry, group) : undefined;
  if (isApplied && fate === "committed" && !isRefusal) {
    return { kind: "committed", index: entry.index, term: entry.term };
  }
  return isRefusal ? { kind: "notLeader", leaderId: null } : undefined;
}
