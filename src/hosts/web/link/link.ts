import * as v from "valibot";
import { clusterSizes, isRule, maxSeed, timingNames } from "../../../commands/index.ts";
import {
  amountFieldSchema,
  countFieldSchema,
  delimitedSchema,
  nameFieldSchema,
  selectionFieldSchema,
  serializeSelection,
  serializeTimedAction,
  timedActionFieldSchema,
} from "./link-fields.ts";

const version = 1;

/** No link that keeps these can hang the page. docs/formats.md states them. */
export const linkLimits = {
  characters: 32_000,
  actions: 1000,
  events: 500_000,
  millis: 24 * 60 * 60 * 1000,
  flights: 2000,
};

/** The number of nodes of a simulation whose link does not say. */
export const defaultLinkNodeCount = 5;
/** The seed of a link that has only settings, such as `#nodes=3`. */
const defaultSeed = 1;

const flag = v.pipe(
  v.picklist(["", "0", "1"]),
  v.transform((word) => word !== "0"),
);
const exerciseId = v.pipe(v.string(), v.nonEmpty(), v.maxLength(200));
const pastMoment = v.pipe(
  delimitedSchema(":", v.strictTuple([countFieldSchema, v.optional(amountFieldSchema, "0")])),
  v.transform(([seq, time]) => ({ seq, time })),
);

const fields = v.partial(
  v.object({
    lesson: nameFieldSchema,
    /** A stop of the lesson in the paper's words, from 1. Only the lesson knows its last stop, so it also refuses a text that is no number. */
    tour: v.fallback(countFieldSchema, 0),
    /** A beat of the lesson, or else of the guided tour, from 1. */
    beat: v.fallback(countFieldSchema, 0),
    puzzle: exerciseId,
    questions: exerciseId,
    /** The student's own lab, which the browser stores. */
    lab: flag,
    /** The fingerprint of the moment. */
    check: nameFieldSchema,
    /** The simulation begins after so many events of the lesson, the tour or the page's own run. */
    branch: countFieldSchema,
    /** The writes that are under way at `branch` are not finished first. */
    unsaved: flag,
    seed: v.pipe(countFieldSchema, v.maxValue(maxSeed)),
    nodes: v.pipe(countFieldSchema, v.values(clusterSizes)),
    timing: v.pipe(v.string(), v.values(timingNames)),
    lossy: flag,
    without: delimitedSchema(",", v.array(v.pipe(v.string(), v.check(isRule)))),
    do: delimitedSchema(",", v.array(timedActionFieldSchema)),
    select: selectionFieldSchema,
    slide: flag,
    play: flag,
    /** Without a moment, the run is played from its start, or from its last action. */
    at: v.union([v.literal("end"), pastMoment]),
  }),
);

/** What the address holds after `#`. With no lesson, tour, exercise or seed, it is about the page's own run. */
export type Link = Readonly<v.InferOutput<typeof fields>>;

/** A key stands for a wrong value of that key. */
export type LinkProblem = "damaged" | "cut" | "newer" | "tooLarge" | keyof Link;

/** `check` comes early and `at` last. So a link that was cut anywhere between them is known to be cut. */
export function serializeLink(link: Link): string {
  const { lesson, tour, puzzle, questions, check, branch, seed, nodes, timing, select, at } = link;
  const past = typeof at === "object" && (at.time === 0 ? at.seq : `${at.seq}:${at.time}`);
  const values = {
    v: version,
    lesson,
    tour,
    beat: link.beat,
    puzzle,
    questions,
    lab: link.lab === true && 1,
    check,
    branch,
    unsaved: link.unsaved === true && 1,
    seed,
    nodes: nodes !== defaultLinkNodeCount && nodes,
    timing: timing !== "watch" && timing,
    lossy: link.lossy === true && 1,
    without: link.without?.join(","),
    do: link.do?.map(serializeTimedAction).join(","),
    select: select && serializeSelection(select),
    slide: link.slide === true && 1,
    play: link.play === true && 1,
    at: at === "end" ? at : past,
  };
  const pairs = Object.entries(values).flatMap(([key, value]): [string, string][] =>
    value === undefined || value === false || value === "" ? [] : [[key, String(value)]],
  );
  return new URLSearchParams(pairs).toString().replaceAll("%3A", ":").replaceAll("%2C", ",");
}

/** Reads the text after `#`. Keys that it does not know are ignored, because some sites add their own. */
export function readLink(text: string): Link | LinkProblem {
  // Each round of percent-encoding can make a text three times as long.
  if (text.length > 3 * linkLimits.characters) return "tooLarge";
  const plain = asItWasSent(text);
  const given = new Map(new URLSearchParams(plain));
  if (Number(given.get("v")) > version) return "newer";
  if (plain.length > linkLimits.characters) return "tooLarge";
  if (given.has("check") && !given.has("at")) return "cut";
  const read = v.safeParse(fields, Object.fromEntries(given));
  if (!read.success) return v.parse(v.keyof(fields), read.issues[0].path?.[0].key);
  const link = hasOnlySettings(read.output) ? { ...read.output, seed: defaultSeed } : read.output;
  if ((given.get("v") ?? "1") !== "1" || !isOneLocation(link)) return "damaged";
  const actions = link.do ?? [];
  const isLate = actions.some(({ time }) => time > linkLimits.millis);
  return actions.length > linkLimits.actions || isLate ? "tooLarge" : link;
}

/** True for a link that leaves it to the page what it shows, such as `#slide`. */
export function namesNoRun({
  lesson,
  tour,
  beat,
  puzzle,
  questions,
  lab,
  seed,
  at,
}: Link): boolean {
  return (
    lab !== true && (lesson ?? tour ?? beat ?? puzzle ?? questions ?? seed ?? at) === undefined
  );
}

function hasOnlySettings(link: Link): boolean {
  const { branch, nodes, timing, lossy, without } = link;
  const hasSetting = (nodes ?? timing ?? lossy ?? without) !== undefined;
  return hasSetting && branch === undefined && namesNoRun({ ...link, at: undefined });
}

function isOneLocation(link: Link): boolean {
  const { lesson, tour, beat, puzzle, questions, branch, seed } = link;
  const simulation = branch === undefined ? seed : undefined;
  const locations = [
    lesson ?? beat,
    tour,
    puzzle,
    questions,
    simulation,
    link.lab || undefined,
  ].filter((each) => each !== undefined);
  const lacksSeed = seed === undefined && (branch ?? link.do) !== undefined;
  return locations.length <= 1 && !lacksSeed && (!namesNoRun(link) || link.slide === true);
}

/** Undoes what mail programs and chats do: they encode a link, wrap it, and add the sentence's last sign. */
function asItWasSent(text: string): string {
  let plain = text;
  for (let round = 0; round < 2 && !plain.includes("=") && !plain.includes("&"); round++) {
    plain = new URLSearchParams(`text=${plain.replaceAll("+", "%2B")}`).get("text") ?? "";
  }
  plain = plain.replaceAll("&amp;", "&");
  for (const sign of [" ", "\r", "\n", "%20", "%0D", "%0A", ">", "%3E"]) {
    plain = plain.replaceAll(sign, "");
  }
  let end = plain.length;
  while (end > 0 && ".,;)".includes(plain.charAt(end - 1))) end--;
  return plain.slice(0, end);
}
