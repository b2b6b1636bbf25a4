// The steps that kill nodes. They come last, because many courses ask for no saving.
import { nodeStartTimeoutMillis, type SeriesStage } from "./stage.ts";

/**
 * Kills the leader, and restarts it where no other node can reach it. Its first request for votes then shows
 * the term and the log that it has kept, and it can do no harm if it has kept nothing. Returns whether it has
 * kept its state.
 */
export async function restartOne(stage: SeriesStage): Promise<boolean> {
  const { control, messages } = stage;
  // Otherwise no other node could take over, and chance would decide whether the leader changes.
  for (const { id: node } of stage.canSpareNode ? [] : control.members) {
    if (!control.isUp(node)) await stage.begin({ kind: "revive", node }, { kind: "restart", node });
  }
  const node = await stage.workingLeader(", so no node was restarted");
  if (node === undefined) return false;
  const [name, hasSuccessor] = [stage.nameOf(node), stage.canSpareNode];
  await stage.begin({ kind: "killLeader", node }, { kind: "crash", node });
  if (hasSuccessor && (await stage.awaitLeader(` after ${name} was killed`, node)) !== undefined)
    await stage.clients.confirm();
  if (stage.isOver) return false;
  const asks = messages.expect(({ message }) => message.from === node && "lastLogIndex" in message);
  await stage.begin({ kind: "restart", node }, stage.apart(node), { kind: "restart", node });
  await stage.until(() => asks() ?? !control.isUp(node), nodeStartTimeoutMillis);
  if (asks() === undefined) {
    const remark = `${name} did not ask for votes after its restart, so Raft Lab could not see what it has saved.`;
    if (!stage.isOver) stage.remarks.add(remark);
    return false;
  }
  stage.reached.add("restart-one");
  return !control.hasForgotten();
}

/** Kills and restarts all nodes, and reads the last confirmed value. Only their disks can have kept it. */
export async function restartAll(stage: SeriesStage): Promise<void> {
  const { control, clients, running } = stage;
  const crashes = running.map((node) => ({ kind: "crash", node }) as const);
  await stage.begin({ kind: "restartAll" }, ...crashes);
  await Promise.all(
    control.members.map(({ id }) => control.perform({ kind: "restart", node: id })),
  );
  const before = stage.messages.count;
  await stage.until(() => stage.messages.count > before, nodeStartTimeoutMillis);
  if ((await stage.awaitLeader(" after all nodes were restarted")) === undefined) return;
  stage.reached.add("restart-all");
  await clients.readBack();
  await clients.confirm();
}
