import { check } from "recheck";
import { reportSecondTry } from "../support/second-try.ts";
import { asJavaScript } from "./oniguruma.ts";
import type { Pattern } from "./pattern.ts";

export type Verdict =
  | { readonly kind: "safe" }
  /** For some texts, the time grows faster than the length of the text. `attack` makes such a text. */
  | { readonly kind: "vulnerable"; readonly complexity: string; readonly attack: string }
  | { readonly kind: "unknown"; readonly why: string };

const timeoutMillis = 20_000;

const maxTries = 4;

/**
 * Checks a pattern several times if it seems to be unsafe, or if the tool runs out of time. The tool measures
 * real time, for its texts and for itself, and on a busy machine that may be too long once.
 */
export async function checkPattern(pattern: Pattern): Promise<Verdict> {
  let verdict = await checkOnce(pattern);
  for (let tries = 1; tries < maxTries && dependsOnTime(verdict); tries++) {
    verdict = await checkOnce(pattern);
    if (verdict.kind === "safe") reportSecondTry(`recheck was too slow for /${pattern.source}/.`);
  }
  return verdict;
}

function dependsOnTime(verdict: Verdict): boolean {
  return verdict.kind === "unknown" ? verdict.why === "timeout" : verdict.kind !== "safe";
}

/**
 * Checks a pattern with the tool recheck. The tool tries to prove that the time for a match grows only in
 * proportion to the text. If it cannot prove that, it searches for a text that needs more time.
 */
async function checkOnce({ source, flags, engine }: Pattern): Promise<Verdict> {
  const translated = engine === "Oniguruma" ? asJavaScript(source) : source;
  if (translated === undefined) return { kind: "unknown", why: "Oniguruma alone has this syntax" };
  // The tool does not know the flag v, only u. They differ in the sets of characters, which do not change
  // the time.
  const found = await checked(translated, flags.replace("v", "u"));
  switch (found.status) {
    case "safe":
      return { kind: "safe" };
    case "vulnerable":
      return {
        kind: "vulnerable",
        complexity: found.complexity.summary,
        attack: found.attack.pattern,
      };
    case "unknown":
      return { kind: "unknown", why: found.error.kind };
    default:
      return found satisfies never;
  }
}

/**
 * Runs recheck as a native program, which is three times as fast as its JavaScript. On a machine for which
 * there is no such program, runs the JavaScript.
 */
async function checked(source: string, flags: string): ReturnType<typeof check> {
  const settings = { timeout: timeoutMillis, randomSeed: 1 };
  process.env["RECHECK_BACKEND"] ??= "native";
  try {
    return await check(source, flags, settings);
  } catch (error) {
    if (process.env["RECHECK_BACKEND"] === "pure") throw error;
    process.env["RECHECK_BACKEND"] = "pure";
    return check(source, flags, settings);
  }
}
