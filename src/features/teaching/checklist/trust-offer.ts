import type { ChecklistAction } from "./next-action.ts";
import type { ProjectOffer } from "./project-offer.ts";

const starts: ReadonlySet<ChecklistAction["kind"]> = new Set([
  "start",
  "startOwnNodes",
  "startTask",
] as const);

export function needsTrust({ kind }: ChecklistAction): boolean {
  return starts.has(kind) || kind === "checkLab" || kind === "recordTest";
}

/**
 * In Restricted Mode, one button takes the place of all that need trust. `actions` are those of the list, with
 * the one that leads on first. Undefined if none needs trust.
 */
export function workspaceTrustOffer(actions: readonly ChecklistAction[]): ProjectOffer | undefined {
  const first = actions.find(needsTrust);
  if (first === undefined) return undefined;
  const start = starts.has(first.kind) ? first : null;
  return {
    title: "This workspace is not trusted yet",
    text: textFor(start),
    actions: [{ kind: "manageTrust", start }, { kind: "startSimulation" }],
  };
}

function textFor(start: ChecklistAction | null): string {
  if (start === null) return "Your tests need your trust. The tour and a simulation do not.";
  return start.kind === "start"
    ? "A cluster needs your trust. The tour and a simulation do not."
    : "Your nodes need your trust. The tour and a simulation do not.";
}
