import type { NodeNumber } from "../../message-checks/index.ts";
import type { RawHappening, RawRecord } from "./records.ts";

type RecordOf<Kind> = Extract<RawRecord, { readonly kind: Kind }>;

/** Something that happened in one group, as the tester of the Raft lab would have recorded it. */
export interface GroupRecord {
  readonly group: string;
  readonly happening: RawHappening;
}

/** A node, and the name of its group. */
export interface GroupMember {
  readonly group: string;
  readonly node: NodeNumber;
}

interface Group {
  readonly name: string;
  /** The number of the life of each node that runs. */
  readonly lives: Map<NodeNumber, number>;
  /** The nodes that have saved something. */
  readonly saved: Set<NodeNumber>;
}

interface Member {
  readonly group: Group;
  readonly node: NodeNumber;
}

interface End {
  readonly server: string;
  isOn: boolean;
  /** Undefined for the end of a client. */
  owner?: Group;
}

/**
 * Sorts the records of one test of a lab on top of Raft by their group.
 *
 * These testers give servers any names, and shuffle the ends of clients. So only the ends that `Make` gets
 * count: they lead to the members of the group, in the order of their numbers.
 */
export class GroupRecordRouter {
  /** The groups that the tester has made a second time, with empty disks. We do not follow them after that. */
  readonly remade = new Set<string>();
  /** The group that makes the trace. */
  readonly #shown: string;
  readonly #isSharded: boolean;
  readonly #ends = new Map<string, End>();
  readonly #servers = new Map<string, Member>();
  readonly #lives = new Map<number, Member>();
  readonly #calls = new Map<number, Group>();
  /** Each group needs the memory of all nodes, to tell its own goroutines from the others. */
  readonly #made: RecordOf<"made">[] = [];
  readonly #groups: Group[] = [];
  #controllers = 0;

  /** In a lab that is not sharded, the only group has the name `shown`. */
  constructor(shown: string, isSharded: boolean) {
    [this.#shown, this.#isSharded] = [shown, isSharded];
  }

  take(record: RawRecord): readonly GroupRecord[] {
    return this.#sorted(record).filter(({ group }) => !this.remade.has(group));
  }

  ofLife(life: number): GroupMember | undefined {
    return this.#followed(this.#lives.get(life));
  }

  ofServer(server: string): GroupMember | undefined {
    return this.#followed(this.#servers.get(server));
  }

  /** The node to which an end leads. */
  atEnd(end: string): GroupMember | undefined {
    return this.ofServer(this.#ends.get(end)?.server ?? "");
  }

  #followed(member: Member | undefined): GroupMember | undefined {
    if (member === undefined || this.remade.has(member.group.name)) return undefined;
    return { group: member.group.name, node: member.node };
  }

  #sorted(record: RawRecord): readonly GroupRecord[] {
    if (record.kind === "control") return this.#control(record);
    if (record.kind === "member") return this.#member(record);
    if (record.kind === "saved") return this.#save(record);
    if (record.kind === "applied") {
      // Some services send commands of their own on applyCh. These have no index.
      if (record.command !== null && record.index <= 0) return [];
      return this.#ofLife(record.node, (node) => ({ ...record, node, isSummary: true }));
    }
    if (record.kind === "service") {
      const { happened } = record;
      return this.#ofLife(happened.node, (node) => ({
        ...record,
        happened: { ...happened, node },
      }));
    }
    if (record.kind === "changed" || record.kind === "handled" || record.kind === "acted")
      return this.#ofLife(record.node, (node) => ({ ...record, node }));
    if (record.kind === "printed") return this.#print(record);
    if (record.kind === "limit" || record.kind === "position")
      return [{ group: this.#shown, happening: record }];
    if (record.kind === "stacks") return this.#groups.flatMap((group) => within(group, record));
    if (record.kind === "made") {
      this.#made.push(record);
      return this.#groups.flatMap((group) => within(group, ...this.#madeFor(group, record)));
    }
    if (record.kind === "call") return this.#call(record);
    const isLater =
      record.kind === "arrived" || record.kind === "answered" || record.kind === "returned";
    if (!isLater) return [];
    const group = this.#calls.get(record.id);
    if (record.kind === "returned") this.#calls.delete(record.id);
    return within(group, record);
  }

  #control(record: RecordOf<"control">): readonly GroupRecord[] {
    const { method, values } = record;
    const [first = "", second = ""] = values;
    if (method === "Connect") this.#ends.set(first, { server: second, isOn: false });
    if (method === "Enable") {
      const end = this.#ends.get(first);
      if (end !== undefined) end.isOn = second === "true";
      return within(end?.owner, record);
    }
    const member = this.#servers.get(first);
    if (member === undefined || (method !== "AddServer" && method !== "DeleteServer")) return [];
    if (method === "DeleteServer") member.group.lives.delete(member.node);
    return within(member.group, control(method, member.node));
  }

  #member({ life, node, isEmpty, ends: names }: RecordOf<"member">): readonly GroupRecord[] {
    const ends = names.flatMap((name) => this.#ends.get(name) ?? []);
    const [first] = ends;
    if (first === undefined || ends.length !== names.length) return [];
    const group = this.#servers.get(first.server)?.group ?? this.#newGroup(first.server);
    const earlier = this.#groups.includes(group) ? [] : this.#made;
    if (!this.#groups.includes(group)) this.#groups.push(group);
    if (isEmpty && group.saved.has(node)) this.remade.add(group.name);
    for (const [at, end] of ends.entries()) {
      end.owner = group;
      this.#servers.set(end.server, { group, node: at });
    }
    group.lives.set(node, life);
    this.#lives.set(life, { group, node });
    return within(
      group,
      ...earlier.flatMap((made) => this.#madeFor(group, made)),
      ...names.map((name, at) => control("Connect", name, at)),
      { kind: "node", node, ends: names },
      ...names.filter((_, at) => ends[at]?.isOn).map((name) => control("Enable", name, "true")),
    );
  }

  /** The servers of the group 100 are `server-100-0` and so on. Those of a controller have other names. */
  #newGroup(server: string): Group {
    const number = this.#isSharded ? /^server-(\d+)-/.exec(server)?.[1] : this.#shown;
    if (number === undefined) this.#controllers++;
    const name = number ?? `controller${this.#controllers === 1 ? "" : this.#controllers}`;
    return { name, lives: new Map(), saved: new Set() };
  }

  /** A node that has crashed may go on saving, but no later life reads that disk. */
  #save({ node: life, data }: RecordOf<"saved">): readonly GroupRecord[] {
    const member = this.#lives.get(life);
    if (member === undefined) return [];
    const { group, node } = member;
    if (group.lives.get(node) !== life) return [];
    if (data.bytes.length > 0) group.saved.add(node);
    else group.saved.delete(node);
    return within(group, { kind: "saved", node, data });
  }

  /** A print whose node is not known is put into the group that is shown. */
  #print(record: RecordOf<"printed">): readonly GroupRecord[] {
    if (record.node === null) return [{ group: this.#shown, happening: record }];
    const member = this.#lives.get(record.node);
    if (member === undefined) return [];
    const { group, node } = member;
    return within(group, { ...record, node, isLeftOver: group.lives.get(node) !== record.node });
  }

  /** What a node does counts only while that life of it runs. */
  #ofLife(life: number, happeningOf: (node: NodeNumber) => RawHappening): readonly GroupRecord[] {
    const member = this.#lives.get(life);
    if (member === undefined || member.group.lives.get(member.node) !== life) return [];
    return within(member.group, happeningOf(member.node));
  }

  #madeFor(group: Group, { node: life, address, size }: RecordOf<"made">): readonly RawHappening[] {
    const owner = this.#lives.get(life);
    if (owner === undefined) return [];
    const member = { life, isForeign: owner.group !== group };
    return [{ kind: "made", node: owner.node, address, size, member }];
  }

  #call(record: RecordOf<"call">): readonly GroupRecord[] {
    const owner = this.#ends.get(record.end)?.owner;
    // A service may use the ends of its node for calls of its own.
    if (owner === undefined || !record.method.startsWith("Raft.")) return [];
    this.#calls.set(record.id, owner);
    return within(owner, record);
  }
}

function within(group: Group | undefined, ...all: readonly RawHappening[]): readonly GroupRecord[] {
  return group === undefined ? [] : all.map((happening) => ({ group: group.name, happening }));
}

function control(method: string, ...values: readonly (string | number)[]): RawHappening {
  return { kind: "control", method, values: values.map(String) };
}
