import { basename } from "node:path";
import { NodeOutput } from "../../run/node-output/index.ts";
import {
  happeningOf,
  newestLeader,
  refusalOf,
  type Action,
  type Cluster,
  type Listener,
  type Member,
  type Preset,
  type Situation,
  type Unsubscribe,
} from "../../cluster/index.ts";
import { askedBy, type Asked } from "../../driver/index.ts";
import { unreachable, type Extensions, type Millis, type NodeId } from "../../raft/index.ts";
import { Recorder, type ActionId, type Refusal, type TraceEvent } from "../../trace/index.ts";
import { AppendOnlyFile } from "./append-only-file.ts";
import { ClientGateway } from "./sockets/client-gateway.ts";
import { ClusterClock } from "./cluster-clock.ts";
import { clusterFileName, type ClusterFile } from "./cluster-file.ts";
import { compareFiles, type FileDifference } from "./compare-files.ts";
import type { Unlock } from "./folder-lock/folder-lock.ts";
import { FolderListing } from "./folder-listing.ts";
import type { FileCheck } from "./needed-file.ts";
import { LiveNetwork } from "./live-network.ts";
import { LiveNode } from "./live-node.ts";
import { pathsOf, type NodePaths } from "./node-paths.ts";
import { MemberChanges } from "./member-changes.ts";
import { Roster } from "./roster.ts";
import type { LiveNodeEnvironment, SnapshotThreshold } from "./node-environment.ts";

export interface LiveClusterOptions {
  readonly folder: string;
  readonly file: ClusterFile;
  readonly preset: Preset;
  readonly extensions: Extensions;
  /** See `OpenOptions`. */
  readonly quickElections: boolean;
  readonly snapshotAfter: SnapshotThreshold;
  /** A peer or a client must show this token to connect. */
  readonly token: string;
  readonly unlock: Unlock;
  /** Gets every event, from the first one on. */
  readonly listener: Listener;
  /** True if we have just read the nodes' logs from files of raftos. */
  readonly imported: boolean;
  /** Called if a file cannot be written, but the node can go on without it. */
  readonly fileFailed: (node: NodeId, file: string, error: unknown) => void;
  /** See `OpenOptions`. */
  readonly cannotConnect: (error: Error) => void;
}

/** How often we look for deleted or changed files. An idle or paused cluster writes nothing, so no write would notice them. */
const fileCheckMillis = 2000;

/** A cluster with real sockets and files. All its nodes run in this process. */
export class LiveCluster implements Cluster {
  readonly folder: string;
  /** A peer or a client must show this token to connect. Pass it on with care, and never write it down. */
  readonly token: string;
  readonly #clock = new ClusterClock();
  readonly #recorder = new Recorder(() => this.#clock.now);
  readonly #network: LiveNetwork;
  readonly #roster: Roster;
  readonly #nodes: Map<NodeId, LiveNode>;
  readonly #environment: LiveNodeEnvironment;
  /** The outputs of all nodes since the start, each with the file to which we write it. */
  readonly #nodeOutputs = new Map<
    NodeId,
    { readonly nodeOutput: NodeOutput; readonly file: AppendOnlyFile }
  >();
  readonly #changes: MemberChanges;
  readonly #gateway: ClientGateway;
  readonly #options: LiveClusterOptions;
  readonly #situation: Situation = {
    lifeOf: (id) => this.#nodes.get(id)?.life,
    leader: () => newestLeader([...this.#nodes.values()].map(({ state }) => state)),
    isLeader: (id) => this.#nodes.get(id)?.state?.role.kind === "leader",
    isCut: (from, to) => this.#network.isCut(from, to),
    isInFlight: (id) => this.#network.isInFlight(id),
    isPaused: () => this.#clock.isPaused,
    members: () => [...this.#nodes.keys()],
  };
  #pendingActions: { readonly id: ActionId; readonly action: Action }[] = [];
  #closing: Promise<void> | undefined;
  #fileCheckTimer: NodeJS.Timeout | undefined;
  /** The last look for deleted or changed files. */
  #fileCheck: Promise<void> = Promise.resolve();
  /** True from a failed attempt to write `cluster.json` again until the file is back. */
  #isClusterFileLost = false;

  constructor(options: LiveClusterOptions) {
    const { folder, file, preset, extensions, token, imported } = options;
    const { listener, fileFailed } = options;
    this.#options = options;
    this.folder = folder;
    this.#roster = new Roster(folder, file);
    this.token = token;
    const [clock, recorder] = [this.#clock, this.#recorder];
    this.#network = new LiveNetwork({
      clock,
      recorder,
      delayMillis: preset.delayMillis,
      deliver: (id, message) => {
        const receiver = this.#nodes.get(message.to)?.driver;
        receiver?.receive(id, message);
        return receiver !== undefined;
      },
    });
    this.#gateway = new ClientGateway(
      (id, action) => this.act(id, action),
      (id) => this.portOf(id),
    );
    const roster = this.#roster;
    this.#environment = {
      folder,
      cluster: file.cluster,
      founders: roster.founders,
      members: () => roster.members,
      addressOf: roster.addressOf,
      knownLog: () => {
        const states = [...this.#nodes.values()].map(({ state }) => state);
        return states.find((state) => state !== undefined)?.log;
      },
      timing: preset.timing,
      extensions,
      quickElections: options.quickElections,
      snapshotAfter: options.snapshotAfter,
      token,
      clock,
      recorder,
      imported,
      fileFailed,
      cannotConnect: options.cannotConnect,
      network: this.#network,
      portOf: (id: NodeId) => this.#nodes.get(id)?.port ?? null,
      requested: this.#gateway.requested,
    };
    this.#nodes = new Map(
      roster.members.map((member) => [member.id, new LiveNode(member, this.#environment)]),
    );
    for (const member of roster.members) this.#openNodeOutput(member);
    this.subscribe((event) => this.#writeNodeOutput(event));
    this.#changes = new MemberChanges({
      environment: this.#environment,
      roster,
      nodes: this.#nodes,
      leader: () => this.#receiver(null),
      arrived: (member) => this.#openNodeOutput(member),
      subscribe: (reader) => this.subscribe(reader),
    });
    this.subscribe((event) => this.#gateway.handleEvent(event));
    this.subscribe((event) => this.#notifyPeers(event));
    this.subscribe(listener);
  }

  get members(): readonly Member[] {
    return this.#roster.members;
  }

  /** All nodes that the cluster has ever had. */
  get known(): readonly Member[] {
    return this.#roster.known;
  }

  /** The present time of the cluster. Listeners have already got every event up to this time. */
  readTime(): Millis {
    return this.#clock.read();
  }

  /** Calls `act` just before anything of this time happens. The result cancels that. */
  before(time: Millis, act: () => void): () => void {
    const appointment = this.#clock.at(time - 0.001, act);
    return () => void (appointment.cancelled = true);
  }

  /** The time that decides whether a client's session has expired (dissertation §6.3). */
  get logTime(): Millis {
    return Math.max(0, ...[...this.#nodes.values()].map(({ driver }) => driver?.logTime ?? 0));
  }

  /** Starts all nodes but `down`. Resolves when each is up or has failed to start. The events say which. */
  async start(down: readonly Member[]): Promise<void> {
    const waiting = new Map(this.#nodes);
    for (const { id } of down) if (waiting.delete(id)) await this.#nodes.get(id)?.start(null, true);
    await Promise.all([...waiting.values()].map((node) => node.start(null)));
    this.#scheduleFileCheck();
  }

  act(id: ActionId, action: Action): void {
    if (this.#closing !== undefined) return this.#refuse(id, { kind: "stopped" });
    this.#pendingActions.push({ id, action });
    // A listener can so pause the cluster exactly at an event, although more is due at the same time.
    if (action.kind === "pause") this.#clock.hold();
    // Do not act at once. A listener may ask for an action while a node is in the middle of a step, which
    // we must not disturb. If several actions are requested together, we also do them together.
    if (this.#pendingActions.length === 1)
      setImmediate(() => this.#clock.act(() => this.#processPendingActions()));
  }

  subscribe(listener: Listener): Unsubscribe {
    return this.#recorder.subscribe((event) => {
      try {
        listener(event);
      } catch (error) {
        // A listener that throws must not stop a node in the middle of a step. So we throw its error later,
        // when no node is at work.
        setImmediate(() => {
          throw error;
        });
      }
    });
  }

  /** The paths of a node's files. A node that has left the cluster still has its files. */
  filesOf(node: NodeId): NodePaths {
    const member = this.#roster.known.find(({ id }) => id === node);
    if (member === undefined) throw new RangeError(`there is no node ${node}`);
    return pathsOf(this.folder, member);
  }

  /** The names of a node's files, without their folder. */
  fileNamesOf(node: NodeId): readonly string[] {
    return Object.values(this.filesOf(node)).map((path) => basename(path));
  }

  /** The port at which clients reach a node; null while the node is down. */
  portOf(node: NodeId): number | null {
    return this.#nodes.get(node)?.port ?? null;
  }

  /** Resolves when the files hold everything that has happened so far. */
  async settled(): Promise<void> {
    await Promise.all([...this.#nodes.values()].map((node) => node.settled()));
    await Promise.all([...this.#nodeOutputs.values()].map(({ file }) => file.settled()));
    await this.#changes.settled();
  }

  /**
   * Compares every node's files with its wal, and the nodes' logs with each other. Rejects
   * if `signal` aborts.
   */
  async compareFiles(
    signal: AbortSignal = new AbortController().signal,
  ): Promise<readonly FileDifference[]> {
    // Note how far each node is now. The settled files must hold at least this much, and may hold more.
    const nodes = [...this.#nodes.values()].map(({ member, state, lastApplied }) => {
      if (state === undefined || lastApplied === undefined) return { member, running: null };
      const committed = Math.min(state.commitIndex, state.savedIndex);
      return { member, running: { committed, lastApplied } };
    });
    await this.settled();
    const { folder, cluster, addressOf } = this.#environment;
    return await compareFiles({ folder, cluster, nodes, addressOf, signal });
  }

  /** Stops the cluster. Closes sockets and timers at once, and each file after its last write. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#refusePendingActions();
    this.#clock.close();
    clearTimeout(this.#fileCheckTimer);
    const running = [...this.#nodes.values()].filter(({ state }) => state !== undefined);
    try {
      const closing = [...this.#nodes.values()].map((node) => node.close());
      for (const { member } of running) {
        const output = this.#nodeOutputs.get(member.id);
        output?.file.write(output.nodeOutput.stopLine(Date.now()));
      }
      await Promise.all(closing);
      await this.#changes.settled();
      await this.#fileCheck;
      await this.#checkFiles("last");
      await Promise.all([...this.#nodeOutputs.values()].map(({ file }) => file.close()));
    } finally {
      await this.#options.unlock();
    }
  }

  #scheduleFileCheck(): void {
    if (this.#closing !== undefined) return;
    this.#fileCheckTimer = setTimeout(() => {
      this.#fileCheck = this.#checkFiles("stamps").then(() => this.#scheduleFileCheck());
    }, fileCheckMillis).unref();
  }

  /** Writes each deleted or changed file again, or reports that it is lost. Never rejects. */
  async #checkFiles(check: FileCheck): Promise<void> {
    const listing = await FolderListing.read(this.folder);
    try {
      await this.#roster.restore(check);
      this.#isClusterFileLost = false;
    } catch (error) {
      const [member] = this.members;
      if (member !== undefined && !this.#isClusterFileLost)
        this.#options.fileFailed(member.id, clusterFileName, error);
      this.#isClusterFileLost = true;
    }
    await Promise.all([...this.#nodes.values()].map((node) => node.checkFiles(listing, check)));
    for (const { member, life } of this.#nodes.values()) {
      if (life === "up") await this.#nodeOutputs.get(member.id)?.file.restoreDeleted(listing);
    }
  }

  #openNodeOutput(member: Member): void {
    const nodeOutput = new NodeOutput(member.id, this.#roster.known);
    const path = pathsOf(this.folder, member).nodeOutput;
    const file = new AppendOnlyFile(path, (error) =>
      this.#options.fileFailed(member.id, basename(path), error),
    );
    for (const other of this.#nodeOutputs.values()) other.nodeOutput.addMember(member);
    this.#nodeOutputs.set(member.id, { nodeOutput, file });
  }

  #writeNodeOutput(event: TraceEvent): void {
    if (event.node === null) return;
    const kept = this.#nodeOutputs.get(event.node);
    kept?.file.write(kept.nodeOutput.lines(event, Date.now()));
  }

  #notifyPeers(event: TraceEvent): void {
    if (event.kind === "started") {
      for (const node of this.#nodes.values()) node.peerIsUp(event.node);
    } else if (event.kind === "nodeRemoved") {
      for (const node of this.#nodes.values()) node.peerIsGone(event.member);
    }
  }

  #refusePendingActions(): void {
    for (const { id } of this.#pendingActions) this.#refuse(id, { kind: "stopped" });
    this.#pendingActions = [];
  }

  #refuse(action: ActionId, reason: Refusal): void {
    this.#recorder.cluster({ kind: "refused", action, reason });
  }

  #processPendingActions(): void {
    this.#clock.release();
    const asked = this.#pendingActions;
    this.#pendingActions = [];
    let batch: { readonly node: LiveNode; readonly asked: Asked[] } | undefined;
    const flushBatch = (): void => {
      batch?.node.driver?.request(batch.asked);
      batch = undefined;
    };
    for (const { id, action } of asked) {
      const receiver = action.kind === "submit" ? this.#receiver(action.node) : undefined;
      // Pass several requests in a row to the same node as one input. Then the node writes to its
      // disk only once.
      if (batch !== undefined && batch.node !== receiver) flushBatch();
      const reason = refusalOf(action, this.#situation);
      if (reason !== null) {
        this.#refuse(id, reason);
      } else if (action.kind !== "submit") {
        this.#applyAction(id, action);
      } else if (receiver !== undefined) {
        batch ??= { node: receiver, asked: [] };
        batch.asked.push(askedBy(id, action));
      }
    }
    flushBatch();
  }

  #receiver(node: NodeId | null): LiveNode | undefined {
    const id = node ?? this.#situation.leader();
    return id === null ? undefined : this.#nodes.get(id);
  }

  #applyAction(id: ActionId, action: Exclude<Action, { kind: "submit" }>): void {
    switch (action.kind) {
      case "transfer":
        return this.#receiver(null)?.driver?.transfer(id, action.to);
      case "addNode":
        return this.#changes.add(id, action.as, action.node);
      case "removeNode":
        return this.#changes.remove(id, action.node);
      case "compact":
        return this.#nodes.get(action.node)?.driver?.compact(id);
      case "crash":
        if (action.midWrite === true) return this.#nodes.get(action.node)?.crashAtWrite(id);
        if (action.afterWrite === true)
          return void this.#nodes.get(action.node)?.crashAfterWrite(id);
        return this.#nodes.get(action.node)?.crash(id);
      case "restart":
        return void this.#nodes.get(action.node)?.start(id);
      case "timeOut":
        if (action.withWrite === true) return this.#nodes.get(action.node)?.timeOutWithWrite(id);
        return this.#nodes.get(action.node)?.driver?.timeOut(id);
      case "dropMessage":
        return this.#network.drop(action.message, id);
      case "duplicateMessage":
        return this.#network.duplicate(action.message, id);
      case "holdMessage":
        return this.#network.hold(action.message, action.millis, id);
      case "cutLink":
      case "healLink":
      case "partition":
      case "healAll":
      case "disturb":
        break; // The code below tells the network and records the event.
      case "pause":
        this.#clock.pause();
        break;
      case "resume":
        this.#clock.resume();
        break;
      case "setSpeed":
        this.#clock.setSpeed(action.speed);
        break;
      case "read":
        return this.#receiver(action.node)?.driver?.read([{ id, name: action.name }]);
      default:
        return unreachable(action);
    }
    const happening = happeningOf(id, action, this.#situation.members());
    this.#network.updateLinks(happening);
    this.#recorder.cluster(happening);
  }
}
