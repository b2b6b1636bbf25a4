import type { Sample } from "../support/sample-pictures.ts";
import { actAndRespond, type Preview } from "./preview.ts";

/**
 * Selects a RequestVote while it is on its way, and then the event that refuses it. The page then shows
 * what the receiver did with the message, and why.
 */
export async function followToRefusal(preview: Preview, sample: Sample): Promise<void> {
  const { page, post } = preview;
  if (sample.opened.kind !== "opened") throw new Error("there is no cluster to look at");
  const { messages, events, episodes } = sample.opened.picture;
  const refused = messages.findLast(({ kind, success }) => {
    return kind === "RequestVoteReply" && success === false;
  });
  const asked = messages.findLast(({ kind, from, to, end }) => {
    const isAnswered = (end?.time ?? Infinity) <= (refused?.sent ?? 0);
    return kind === "RequestVote" && from === refused?.to && to === refused.from && isAnswered;
  });
  const line = events.find(({ time, icon }) => time === refused?.sent && icon === "refuse");
  if (asked === undefined || line === undefined) throw new Error("no vote is refused there");

  const update = sample.respond([{ kind: "seekTime", time: asked.sent + 1 }]);
  if (update !== undefined) await post(update);
  const flight = page.locator(`.ring [data-flight='${asked.id}']`);
  await actAndRespond(preview, sample, () => flight.dispatchEvent("click"));
  const row = page.locator(`.event[data-seq='${line.seq}']`);
  const begun = episodes?.findLast(({ seq, section }) => seq <= line.seq && section === "§5.2");
  const closed = page.locator(`.episode[data-episode='${begun?.seq}'][aria-expanded='false']`);
  if ((await closed.count()) > 0)
    await actAndRespond(preview, sample, () => closed.dispatchEvent("click"));
  await actAndRespond(preview, sample, () => row.dispatchEvent("click"));
}
