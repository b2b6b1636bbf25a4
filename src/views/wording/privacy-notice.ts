import type { Diagnosis } from "../../rules/index.ts";
import { joinWithAnd } from "./join-with-and.ts";

/** A run that is about to be put into a web page. */
export interface RunToExport {
  readonly events: readonly { readonly kind: string }[];
  readonly diagnoses?: readonly Diagnosis[] | undefined;
  readonly about: { readonly kind: string } | null;
}

/** Says what an exported page shows of the user's program or logs; undefined if it shows nothing of them. */
export function exportPrivacyNotice(run: RunToExport): string | undefined {
  const { events, diagnoses = [], about } = run;
  const has = (kind: string) => events.some((event) => event.kind === kind);
  const files = [...new Set(diagnoses.flatMap(quotedFiles))].join(", ");
  const parts = [
    ...(files === "" ? [] : [`lines of your code (from ${files})`]),
    ...(has("printed") ? ["everything that your program printed"] : []),
    ...(has("variablesChanged") ? ["the values of your variables"] : []),
    ...(about?.kind === "logs" ? ["names and quotes from the logs"] : []),
  ];
  if (parts.length === 0) return undefined;
  return `The page contains ${joinWithAnd(parts)}. Anybody who gets the file can read this.`;
}

function quotedFiles({ cause, earlier, evidence = [], service }: Diagnosis): readonly string[] {
  const locations = [
    ...(cause?.places ?? []),
    ...(earlier?.places ?? []),
    ...(service?.answer ? [service.answer.place] : []),
    ...evidence.flatMap(({ place: location }) => location ?? []),
  ];
  return locations
    .flatMap((location) => [location, ...(location.related ?? [])])
    .filter(({ code }) => code !== "")
    .map(({ file }) => file);
}
