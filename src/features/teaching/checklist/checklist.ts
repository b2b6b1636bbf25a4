import { invariant } from "../../../raft/index.ts";
import type {
  Checklist,
  ChecklistButton,
  ChecklistItem,
  ChecklistNote,
  ChecklistProject,
} from "../pages/checklist/index.ts";
import { showsRuleViolation, type MarkedRequirement } from "../marking/index.ts";
import { labQuestions } from "../report/index.ts";
import { lacksCatchUp } from "./catch-up.ts";
import { filesStepStatus, isFindingInFiles } from "./files-step-status.ts";
import { handInStatus, type HandIn } from "./hand-in.ts";
import { nextElectionText, missingText } from "./missing-text.ts";
import { nextChecklistAction, type ChecklistAction } from "./next-action.ts";
import { isOfOtherCluster, sumOf, type LabProgress, type LabWindowState } from "./progress.ts";
import { createProjectOffer } from "./project-offer.ts";
import { statusTexts } from "./status-texts.ts";
import type { StepStatus } from "./step-status.ts";
import { labStepHint, labStepsOf, labStepTitle, raftosStepHint, type LabStepId } from "./steps.ts";
import { checklistActionLabel } from "./action-label.ts";
import { needsTrust, workspaceTrustOffer } from "./trust-offer.ts";

export interface LabChecklist {
  readonly checklist: Checklist;
  /** The action of each button, by its key. */
  readonly actions: ReadonlyMap<string, ChecklistAction>;
  /** How far the lab is, for the title of the list. */
  readonly summary: string;
  readonly handIn: HandIn;
}

/** The side bar: what the student can do with a Raft of their own, and then the steps of the lab. */
export function createChecklist(progress: LabProgress, now: LabWindowState): LabChecklist {
  const { task, taskFile, hasBegun } = progress;
  const { projects: kinds = [] } = now;
  // A student who has nodes of their own does the lab with them, unless they have started ours.
  const isUnstarted = !hasBegun && (now.cluster === "none" || now.cluster === "busy");
  const isOwnProgram = now.isOwnProgram === true || (kinds.includes("ownNodes") && isUnstarted);
  const scripts = isOwnProgram ? now.scripts : undefined;
  const windowState = { ...now, isOwnProgram, scripts };
  const titleOf = (id: LabStepId) => labStepTitle(id, task, isOwnProgram);
  const listed = labStepsOf(task, needsStepForRules(progress)).flatMap((id) =>
    id === "report" ? [] : { id, title: titleOf(id), ...statusOf(id, progress, windowState) },
  );
  const handIn = handInStatus(progress, listed);
  const steps = [
    ...listed,
    { id: "report" as const, title: titleOf("report"), ...reportStatus(progress, handIn) },
  ];
  // Python may need some seconds to start the scripts.
  const areScriptsStarting = scripts !== undefined && now.cluster === "busy";
  const isUnderWay = hasBegun || areScriptsStarting || sumOf(progress.requirements, "points") > 0;
  // The tour earns no points, so it does not hold up a student who has begun without it.
  const isToDo = ({ id, state }: LabStep) => state === "open" && !(id === "tour" && isUnderWay);
  // An edited file would cost points in the report. A bug of a student's own nodes cannot be undone.
  const isToUndo = ({ state }: StepStatus) => state === "broken" && !isOwnProgram;
  const nextStep = steps.find((step) => isToDo(step) || isToUndo(step)) ?? steps.at(-1);
  const offers = kinds.map((kind) => createProjectOffer(kind, progress, windowState));
  // A teacher's task, or a lab with our nodes or with raftos, is what the student is working on.
  const isLabMeant = taskFile !== null || (isUnderWay && (!isOwnProgram || scripts !== undefined));
  const nextOffered = isLabMeant ? undefined : offers.flatMap(({ actions }) => actions)[0];
  const wanted = [
    nextOffered,
    nextStep?.action,
    ...steps.map(({ action }) => action),
    ...offers.flatMap(({ actions }) => actions),
  ].flatMap((action) => action ?? []);
  const trust = now.isUntrusted === true ? workspaceTrustOffer(wanted) : undefined;
  const next = trust?.actions[0] ?? nextOffered ?? nextStep?.action;
  const actions = new Map<string, ChecklistAction>();
  const buttonOf = (action: ChecklistAction | null): ChecklistButton | null => {
    const key = JSON.stringify(action);
    if (action !== null && trust !== undefined && needsTrust(action)) return null;
    if (action === null || actions.has(key)) return null;
    actions.set(key, action);
    return { key, label: checklistActionLabel(action), isPrimary: key === JSON.stringify(next) };
  };
  // The note is always in sight, so it gets this button before any step does.
  const wayBack = now.simulation === undefined ? null : buttonOf({ kind: "backToCluster" });
  const projects = [...(trust === undefined ? [] : [trust]), ...offers].map(
    ({ title, text, actions: offered }): ChecklistProject => {
      return { title, text, buttons: offered.flatMap((action) => buttonOf(action) ?? []) };
    },
  );
  const stateTexts = { done: "done", open: "to do", broken: "failed" };
  const hasLogFiles = !isOwnProgram || progress.logs.length > 0;
  // The page shows one open step at a time, so such steps may repeat each other's buttons.
  const stepButtons = new Map<string, ChecklistButton>();
  const stepButtonOf = (step: LabStep): ChecklistButton | null => {
    const action = step.action ?? prerequisiteOf(step, steps)?.action ?? null;
    const repeated = stepButtons.get(JSON.stringify(action));
    if (repeated !== undefined && step.state === "open") return { ...repeated, isPrimary: false };
    const button = buttonOf(action);
    if (button !== null) stepButtons.set(button.key, button);
    return button;
  };
  const isComplete = steps.every(({ id, state }) => state === "done" || id === "tour");
  const items = steps.map((step): ChecklistItem => {
    const { id, title, state } = step;
    const question = questionOf(id, progress);
    const isAsked = question !== null && (state === "done" || question.answer !== "");
    const remarks = [
      isAsked ? questionRemark(id, progress, now) : "",
      id === "report" && isComplete && !now.isTourTaken ? statusTexts().tourOptional() : "",
    ];
    const text = [...remarks, step.text].filter((each) => each !== "").join(" ");
    const hint = (scripts && raftosStepHint(id)) ?? labStepHint(id, hasLogFiles);
    const guide = { hint: state === "broken" ? "" : hint, question };
    // The view has the run that the panel shows. If an offer above the steps has this button, it is not repeated.
    const isClusterShown = typeof now.cluster === "object";
    const link = id === "crash" && isClusterShown ? buttonOf({ kind: "showOutput" }) : null;
    return {
      id,
      title,
      state,
      stateText: stateTexts[state],
      text,
      button: stepButtonOf(step),
      ...(link !== null && { link }),
      ...guide,
    };
  });
  const heading = isOwnProgram ? "The lab, with your nodes" : "Learn Raft with a cluster";
  const defaultNote =
    now.lacksFolder === true
      ? storageNote(hasBegun, buttonOf)
      : (noteOf(progress, buttonOf) ?? earlierReportNote(progress, steps) ?? rootNote(now));
  const ofLab = handIn.kind === "stale" ? withStaleReport(defaultNote, handIn.text) : defaultNote;
  const note =
    now.simulation === undefined ? ofLab : withSimulation(ofLab, now.simulation, wayBack);
  const lead = projects.length > 0 && { lead: { projects, heading } };
  const labels = {
    next: "Next",
    answer: "Your answer, for the report",
    noAnswer: "You have not answered this step's question yet",
    unconfirmed: "You wrote this answer about an earlier cluster.",
    keep: "Keep This Answer",
  };
  const checklist = { ...lead, note, items, current: nextStep?.id ?? "", labels };
  const summary = isComplete ? "ready to hand in" : countText(steps);
  return { checklist, actions, summary, handIn };
}

/** The step of the report may be closed, and the points above the list must not pass for those of the report. */
function withStaleReport(note: ChecklistNote | null, stale: string): ChecklistNote {
  const text = note === null ? stale : `${note.text} ${stale}`;
  return { text, isProblem: true, button: note?.button ?? null };
}

function withSimulation(
  note: ChecklistNote | null,
  name: string,
  button: ChecklistButton | null,
): ChecklistNote {
  const warning = `Nothing that you do in ${name} counts for this list.`;
  const text = note === null ? warning : `${warning} ${note.text}`;
  return { text, isProblem: note?.isProblem ?? false, button };
}

/** The tour is optional, so it never counts as missing. */
function countText(steps: readonly LabStep[]): string {
  const counted = steps.filter(({ id, state }) => id !== "tour" || state === "done");
  const count = counted.filter(({ state }) => state === "done").length;
  return count === 0 ? "" : `${count} of ${counted.length} done`;
}

/** What the student needs to know about their own cluster to answer a step's question. */
function questionRemark(id: LabStepId, progress: LabProgress, now: LabWindowState): string {
  const { firstLeader, failover } = progress.facts ?? {};
  const texts = statusTexts();
  if (id === "leader" && firstLeader !== undefined)
    return texts.firstLeader(firstLeader.name, firstLeader.term);
  if (id === "crash" && failover !== undefined) {
    const { crashed, next, millis } = failover;
    return `${texts.leaderCrashed(crashed.name, crashed.term)} ${texts.successor(next.name, next.term, millis)}`;
  }
  return id === "majority" ? sizeRemark(progress, now) : "";
}

/** The question about the majority speaks of three nodes. Its words are fixed, because answers are stored by them. */
function sizeRemark({ logs }: LabProgress, { cluster }: LabWindowState): string {
  const size = typeof cluster === "object" ? cluster.running + cluster.down.length : logs.length;
  if (size === 3 || size === 0) return "";
  return statusTexts().otherSize(size);
}

interface LabStep extends StepStatus {
  readonly id: LabStepId;
}

/** The step that must be done before an open step can be. */
function prerequisiteOf({ id, state }: LabStep, steps: readonly LabStep[]): LabStep | undefined {
  if (state !== "open") return undefined;
  const open = steps.filter((step) => step.state === "open" && step.id !== "tour");
  if (id === "report") return open[0];
  return open.find((step) => step.id === "leader" || (step.id === "entries" && id === "agree"));
}

/** One changed line can break several requirements, but it fails only the step with the files. */
function needsStepForRules({ requirements }: LabProgress): boolean {
  const rules = requirements.find(({ id }) => id === "rules");
  if (rules === undefined || !showsRuleViolation(rules)) return false;
  return !isFindingInFiles(rules) || requirements.every(({ id }) => id !== "agree");
}

/** A folder that is opened later has a lab of its own, so it is offered only before the start. */
function storageNote(
  hasBegun: boolean,
  buttonOf: (action: ChecklistAction) => ChecklistButton | null,
): ChecklistNote {
  const text = "No folder is open, so your files and report go to VS Code's storage.";
  return { text, isProblem: false, button: hasBegun ? null : buttonOf({ kind: "openFolder" }) };
}

/** After Start Over, the step of the report is closed and has no tick. That must not look like lost work. */
function earlierReportNote(
  { report }: LabProgress,
  steps: readonly LabStep[],
): ChecklistNote | null {
  const text = steps.find(({ id }) => id === "report")?.text;
  if (report?.isOfEarlierCluster !== true || text === undefined || text === "") return null;
  return { text, isProblem: false, button: null };
}

function rootNote({ rootName }: LabWindowState): ChecklistNote | null {
  if (rootName === undefined) return null;
  const text = `Your files and report go to ${rootName}, the first folder of this workspace.`;
  return { text, isProblem: false, button: null };
}

/** A teacher's questions replace ours. They belong to no step, so only the report asks them. */
function questionOf(
  id: LabStepId,
  { task, answers, cluster }: LabProgress,
): ChecklistItem["question"] {
  const text = labQuestions()[id];
  if (text === undefined || task.questions.length > 0) return null;
  const found = answers.find(({ question }) => question === text);
  const isUnconfirmed = found !== undefined && isOfOtherCluster(found, cluster);
  return { text, answer: found?.answer ?? "", ...(isUnconfirmed && { isUnconfirmed }) };
}

function noteOf(
  { taskFile, requirements }: LabProgress,
  buttonOf: (action: ChecklistAction) => ChecklistButton | null,
): ChecklistNote | null {
  if (taskFile === null) return null;
  const { path, name, problem } = taskFile;
  if (problem === null) {
    const [points, maxPoints] = [sumOf(requirements, "points"), sumOf(requirements, "most")];
    const text = `${points} of ${maxPoints} points for the task in ${name}.`;
    return { text, isProblem: false, button: null };
  }
  const text = `${problem} This list shows the default lab instead.`;
  return { text, isProblem: true, button: buttonOf({ kind: "openTask", path }) };
}

const done: StepStatus = { state: "done", text: "", action: null };

function statusOf(
  id: Exclude<LabStepId, "report">,
  progress: LabProgress,
  windowState: LabWindowState,
): StepStatus {
  if (id === "tour") {
    const { isTourTaken, tourChapters = [] } = windowState;
    const count = tourChapters.filter(Boolean).length;
    const text = count === 0 ? "" : statusTexts().tourChapters(count, tourChapters.length);
    return isTourTaken ? done : { state: "open", text, action: { kind: "takeTour" } };
  }
  const requirement = progress.requirements.find((each) => each.id === id);
  invariant(requirement !== undefined, "each requirement of the task is checked");
  const ofFiles = id === "agree" ? filesStepStatus(progress, windowState) : undefined;
  if (ofFiles !== undefined) return ofFiles;
  const status = requirementStatus(requirement, progress, windowState);
  return windowState.isCheckBehind === true ? untilChecked(id, status, windowState) : status;
}

/** The step may be done already. So it neither says what the files lacked, nor asks for the same fault again. */
function untilChecked(id: LabStepId, status: StepStatus, { cluster }: LabWindowState): StepStatus {
  const { state, text, action } = status;
  // The step with the majority speaks only of the live cluster.
  const isOfFiles = id !== "majority" && id !== "practice";
  if (state !== "open" || !isOfFiles || typeof cluster !== "object") return status;
  const isElecting = cluster.leader === null;
  if (text === "" || (id === "leader" && isElecting)) return status;
  const isFault = action?.kind === "crash" || action?.kind === "isolate";
  const preparesFault = id === "crash" && !isElecting && action?.kind !== "resume";
  return {
    state,
    text: (id === "crash" ? nextElectionText(cluster) : undefined) ?? statusTexts().checking(),
    action: isFault || preparesFault ? null : action,
  };
}

function requirementStatus(
  requirement: MarkedRequirement,
  progress: LabProgress,
  windowState: LabWindowState,
): StepStatus {
  const { task, requirements, hasBegun, catchUp } = progress;
  if (requirement.verdict === "met" && !lacksCatchUp(requirement.id, catchUp)) return done;
  const action = nextChecklistAction(requirement, progress, windowState);
  if (requirement.verdict === "met") {
    const text = catchUp === "missed" ? statusTexts().missed() : statusTexts().noneMissed();
    return { state: "open", text, action };
  }
  if (requirement.id === "practice") {
    return { state: "open", text: practiceText(requirement), action };
  }
  if (showsRuleViolation(requirement)) {
    const { reason } = requirement;
    const text =
      windowState.isOwnProgram === true
        ? reason
        : `${reason} If you edited a file, undo your change.`;
    return { state: "broken", text, action };
  }
  // Until a leader is elected, every later step would only say that there is none.
  const waiting = requirements.find(({ id, verdict }) => id === "leader" && verdict !== "met");
  if (waiting !== undefined && requirement !== waiting)
    return { state: "open", text: "", action: null };
  if (requirement === waiting && action === null) {
    return { state: "open", text: statusTexts().firstElection(), action };
  }
  const text = hasBegun ? missingText(requirement, task, windowState, action) : "";
  return { state: "open", text, action };
}

function practiceText({ practice, place, reason }: MarkedRequirement): string {
  // Without `place`, the file with the answers cannot be read, and the reason says why.
  if (practice === undefined || place === null) return reason;
  const puzzles = practice.items.filter(({ kind }) => kind === "puzzle");
  const solved = puzzles.filter(({ verdict }) => verdict === "met").length;
  const questions = practice.items.filter(({ kind }) => kind === "questions");
  const [right, asked] = [sumOf(questions, "points"), sumOf(questions, "most")];
  return [
    ...(puzzles.length === 0 ? [] : [`Puzzles solved: ${solved} of ${puzzles.length}.`]),
    ...(asked === 0 ? [] : [`Right answers: ${right} of ${asked}.`]),
  ].join(" ");
}

function reportStatus(
  { requirements, report, catchUp }: LabProgress,
  { kind, text, missingStep }: HandIn,
): StepStatus {
  if (kind === "noReport") {
    const hasWork = requirements.some(({ points, verdict }) => points > 0 || verdict === "met");
    return { state: "open", text, action: hasWork ? { kind: "writeReport" } : null };
  }
  // The note above the list says what the report lacks.
  if (kind === "stale") return { state: "open", text: "", action: { kind: "updateReport" } };
  const isDoneAgain =
    report?.isOfEarlierCluster === true &&
    requirements.every(({ id, verdict }) => verdict === "met" && !lacksCatchUp(id, catchUp));
  const action: ChecklistAction = isDoneAgain
    ? { kind: "updateReport" }
    : missingStep === undefined
      ? { kind: "openReport" }
      : { kind: "openStep" };
  return { state: kind === "ready" ? "done" : "open", text, action };
}
