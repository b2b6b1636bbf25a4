// The steps that kill nodes. They come last, because many courses ask for no saving.
import { nodeStartTimeoutMillis, type SeriesContext } from "./series-context.ts";

/**
 * Kills the leader, and restarts it where no other node can reach it. Its first request for votes then shows
 * the term and the log that it has kept, and it can do no harm if it has kept nothing. Returns whether it has
 * kept its state.
 */
export async function restartLeaderInIsolation(context: SeriesContext): Promise<boolean> {
  const { control, messages } = context;
  // Otherwise no other node could take over, and the leader would change only by chance.
  for (const { id: node } of context.canSpareNode ? [] : control.members) {
    if (!control.isUp(node))
      await context.begin({ kind: "revive", node }, { kind: "restart", node });
  }
  const node = await context.workingLeader(", so no node was restarted");
  if (node === undefined) return false;
  const [name, hasSuccessor] = [context.nameOf(node), context.canSpareNode];
  await context.begin({ kind: "killLeader", node }, { kind: "crash", node });
  if (hasSuccessor && (await context.awaitLeader(` after ${name} was killed`, node)) !== undefined)
    await context.clients.confirm();
  if (context.isOver) return false;
  const asks = messages.expect(({ message }) => message.from === node && "lastLogIndex" in message);
  await context.begin({ kind: "restart", node }, context.apart(node), { kind: "restart", node });
  await context.until(() => asks() ?? !control.isUp(node), nodeStartTimeoutMillis);
  if (asks() === undefined) {
    const remark = `${name} did not ask for votes after its restart, so Raft Lab could not see what it has saved.`;
    if (!context.isOver) context.remarks.add(remark);
    return false;
  }
  context.reached.add("restart-one");
  return !control.hasForgotten();
}

/** Kills and restarts all nodes, and reads the last confirmed value. Only their disks can have kept it. */
export async function restartAll(context: SeriesContext): Promise<void> {
  const { control, clients, running } = context;
  const crashes = running.map((node) => ({ kind: "crash", node }) as const);
  await context.begin({ kind: "restartAll" }, ...crashes);
  await Promise.all(
    control.members.map(({ id }) => control.perform({ kind: "restart", node: id })),
  );
  const before = context.messages.count;
  await context.until(() => context.messages.count > before, nodeStartTimeoutMillis);
  if ((await context.awaitLeader(" after all nodes were restarted")) === undefined) return;
  context.reached.add("restart-all");
  await clients.readBack();
  await clients.confirm();
}
