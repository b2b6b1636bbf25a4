import { clusterCommit } from "../../run/history/index.ts";
import type { Words } from "../../views/wording/sentences/index.ts";
import { isObserved } from "../../trace/index.ts";
import { timeText } from "../../views/wording/index.ts";
import { leadsAlready, successionToTell, wonElections, type Story } from "./story.ts";

/** A summary of the run, for teachers who read many reports. `missing` says what was not judged. */
export function summaryOf(story: Story, missing: readonly string[], words: Words): string {
  return [
    ...leaderTexts(story, words),
    ...entryTexts(story, words),
    ...ruleTexts(story, words),
    ...(missing.length === 0 ? [] : [words.say("Not everything could be judged.")]),
  ].join(" ");
}

function leaderTexts(story: Story, { say, nameOf }: Words): readonly string[] {
  const won = wonElections(story);
  const [first] = won;
  if (first === undefined) return [say("No leader is elected.")];
  const name = nameOf(first.leader.node);
  const texts = [
    leadsAlready(story, first)
      ? say("{0} is the leader when the run begins.", name)
      : say("{0} wins the first election.", name),
  ];
  const told = successionToTell(story);
  if (told?.fall === null || told === undefined) return texts;
  const { before, next, fall } = told;
  const took = timeText(next.leader.time - fall.time, 10);
  const [old, heir] = [nameOf(before.leader.node), nameOf(next.leader.node)];
  const then =
    old === heir
      ? say("{0} crashes as leader and is elected again {1} later.", old, took)
      : say("{0} crashes as leader, and {1} takes over {2} later.", old, heir, took);
  return [...texts, then];
}

function entryTexts({ history, to }: Story, { say }: Words): readonly string[] {
  const moment = history.moment(to);
  if (isObserved(moment)) return [];
  const count = clusterCommit(moment);
  if (count === 0) return [say("No entry is committed.")];
  return [count === 1 ? say("One entry is committed.") : say("{0} entries are committed.", count)];
}

function ruleTexts({ history, from, to }: Story, { say }: Words): readonly string[] {
  const found = history.findings.filter(({ at }) => at.seq >= from && at.seq < to);
  if (found.length === 0) return [say("Raft Lab found no broken rule.")];
  const proved = found.filter(({ certainty }) => certainty === "proved");
  const count = new Set(proved.map(({ code }) => code)).size;
  if (count === 0) return [say("Raft Lab suspects a mistake, but cannot prove it.")];
  return [
    count === 1 ? say("One rule of Raft is broken.") : say("{0} rules of Raft are broken.", count),
  ];
}
