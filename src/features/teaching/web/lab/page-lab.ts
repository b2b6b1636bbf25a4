import { render } from "lit";
import { counted } from "../../../../cluster/index.ts";
import { calledBy, ownRun } from "../../../../commands/index.ts";
import { drawInThread } from "../../../../hosts/web/ui/draw-in-thread.ts";
import { download } from "../../../../hosts/web/ui/files.ts";
import { isLabInFront } from "../../../../hosts/web/window/simulation.ts";
import type { WebContext } from "../../../../hosts/web/window/web-context.ts";
import {
  answersFileName,
  noAnswers,
  withStudentName,
  type PracticeAnswers,
} from "../../answers/index.ts";
import { areLogsWorthSeeing, type LabChecklist } from "../../checklist/index.ts";
import { markPracticeEvidence, type MarkedRequirement, type Task } from "../../marking/index.ts";
import type { Checklist, ChecklistRequest } from "../../pages/checklist/index.ts";
import type { PackedTask } from "../../practice/index.ts";
import type { WebCourse } from "../course.ts";
import { pageActionOf, withoutButtonsTo } from "./checklist-commands.ts";
import { filesSheet, outputSheet } from "./files-sheet.ts";
import type { LabCluster } from "./lab-cluster.ts";
import { LabList, type LabTab } from "./lab-list.ts";
import { differingAnswerCount, mergedTexts, readLabReport, writeLabReport } from "./lab-report.ts";
import { labTaskOf } from "./lab-task.ts";
import { OpenLab } from "./open-lab.ts";
import { reportSheet, type ReportFormActions } from "./report-sheet.ts";
import { clusterIdOf, containsMovesOf, newCluster, type StoredLab } from "./stored-lab.ts";
import {
  askedQuestions,
  pageChecklist,
  pageLabProgress,
  reportFileName,
  reportRecordOf,
  withTypedAnswer,
  type PageLabState,
} from "./page-lab-state.ts";

/** Undefined, after a message, if the teacher's task is damaged. */
export async function openPageLab(
  context: WebContext,
  course: WebCourse,
  packed: PackedTask | undefined,
): Promise<PageLab | undefined> {
  const task = labTaskOf(packed);
  if (task === undefined) {
    return void context.host.refuse(
      "The task in this page cannot be read. Get the page again from your teacher.",
    );
  }
  await course.guide.session.refresh();
  return new PageLab(context, course, task, packed?.id ?? null);
}

const inOtherTab: Checklist = {
  note: {
    text: "Your lab goes on in another tab.",
    isProblem: false,
    button: { key: "continue", label: "Continue Here", isPrimary: true },
  },
  items: [],
  current: "",
  labels: { next: "", answer: "", noAnswer: "", unconfirmed: "", keep: "" },
};

/** Your Lab in the web page: the list, and beside it the cluster, the nodes' files or the report. */
export class PageLab {
  readonly #context: WebContext;
  readonly #course: WebCourse;
  readonly #task: Task;
  readonly #taskId: string | null;
  readonly #lab: OpenLab;
  readonly #list: LabList;
  /** What the sheet shows while it is in front. */
  #sheet: Exclude<LabTab, "cluster"> = "files";
  #shown: LabChecklist | undefined;
  #stepToOpen: string | undefined;
  readonly #pressed = new Set<string>();
  #marked: { readonly answers: PracticeAnswers; readonly practice: MarkedRequirement | undefined } =
    { answers: noAnswers, practice: undefined };
  /** The name as it stands in its field, while the student types it. */
  #typedName: string | undefined;
  #isWriting = false;
  /** Where the page has scrolled to for a button of the list. */
  #scrolledTo: number | undefined;

  constructor(context: WebContext, course: WebCourse, task: Task, taskId: string | null) {
    const { shell, panel } = context;
    this.#context = context;
    this.#course = course;
    this.#task = task;
    this.#taskId = taskId;
    this.#lab = new OpenLab(context, course.labKey, this.#size);
    this.#list = new LabList(shell.containers.list, {
      onRequest: (request) => void this.#do(request),
      onTab: (tab) => void this.#goTo(tab),
    });
    const draw = () => this.#draw();
    for (const listen of [
      this.#lab.onDidChange,
      shell.onDidChange,
      panel.onDidChange,
      course.onDidChange,
    ])
      listen(draw);
    document.addEventListener("visibilitychange", draw);
    course.onDidRemove(() => void this.#forget());
    addEventListener("beforeunload", (event) => {
      if (!this.#lab.canStore && this.#shown?.handIn.kind !== "ready") event.preventDefault();
    });
    shell.add({
      area: "menu",
      label: "Start Over…",
      icon: "debug-restart",
      press: () => this.#startOver(),
      isOffered: () => this.#isShown,
    });
  }

  /** Returns false if the student has cancelled. */
  show(): Promise<boolean> {
    return this.#showTab("cluster");
  }

  /** Takes over the name, the answers and the cluster of the student's report. */
  async continueFrom(report: Uint8Array, storedText: string): Promise<void> {
    const { host } = this.#context;
    const damaged =
      "Nothing was loaded. This report is damaged, or comes from a newer version of this page.";
    const read = await readLabReport(report, storedText);
    if (read === undefined) return void host.refuse(damaged);
    if (!(await this.#course.file.merge(read.practice)) || !(await this.show())) return;
    this.#typedName = undefined;
    const own = this.#lab.current?.stored;
    if (own === undefined) return;
    const takesCluster = await this.#prefersReported(own, read.stored);
    const takesAnswers = await this.#prefersReportedAnswers(own, read.stored);
    const now = this.#lab.current?.stored ?? own;
    const [first, second] = takesAnswers ? [read.stored, now] : [now, read.stored];
    const merged = { ...now, ...mergedTexts(first, second) };
    this.#lab.change((lab) => ({ ...merged, cluster: lab.cluster }));
    if (takesCluster && !(await this.#lab.replace({ ...merged, cluster: read.stored.cluster })))
      return void host.refuse(
        "Your answers are loaded, but the report's cluster is too large to continue.",
      );
    await this.show();
    host.showDoneStatus("Your report is loaded.");
  }

  async #prefersReported(
    { cluster: own }: StoredLab,
    { cluster: reported }: StoredLab,
  ): Promise<boolean> {
    if (containsMovesOf(reported, own))
      return clusterIdOf(own) !== clusterIdOf(reported) || !containsMovesOf(own, reported);
    if (containsMovesOf(own, reported)) return false;
    return await this.#context.host.confirmed({
      question: "Go on with the cluster of the report?",
      detail: "The steps that you have done with the cluster in this browser then no longer count.",
      yes: "Use the Report's Cluster",
    });
  }

  async #prefersReportedAnswers(own: StoredLab, reported: StoredLab): Promise<boolean> {
    const count = differingAnswerCount(own, reported);
    if (count === 0) return false;
    const items = [
      { label: "Keep the Answers in This Browser" },
      { label: "Use the Report's Answers" },
    ];
    const title = `The report has other text in ${counted(count, "answer")}`;
    const chosen = await this.#context.host.pickOne({
      title,
      placeholder: "",
      items,
      active: items[0],
    });
    return chosen === items[1];
  }

  get #size(): number {
    return Math.max(this.#task.nodes, 3);
  }

  get #isShown(): boolean {
    return isLabInFront(this.#context) && !this.#context.shell.isSlide;
  }

  async #showTab(tab: LabTab): Promise<boolean> {
    const { lab, panel, shell } = this.#context;
    try {
      await this.#lab.open();
    } catch (error) {
      if (error instanceof DOMException && error.name === "AbortError") return false;
      throw error;
    }
    const own = ownRun(lab);
    if (own !== undefined && panel.run !== own.run) panel.showRun(own);
    if (tab !== "cluster") this.#sheet = tab;
    shell.toFront(tab === "cluster" ? "panel" : "sheet");
    this.#draw();
    return true;
  }

  /** On a phone, what the student has asked for lies below the list. */
  async #goTo(tab: LabTab): Promise<boolean> {
    const before = this.#shown?.summary;
    if (!(await this.#showTab(tab))) return false;
    // The files tick their step at once, and its question must stay in sight.
    if (this.#shown?.summary !== before) return true;
    const { panel, sheet } = this.#context.shell.containers;
    (tab === "cluster" ? panel : sheet).scrollIntoView({ block: "nearest" });
    this.#scrolledTo = scrollY;
    return true;
  }

  async #do(request: ChecklistRequest): Promise<void> {
    if (request.kind === "typed") return this.#form.typeAnswer(request.question, request.answer);
    if (request.kind === "opened") this.#stepToOpen = undefined;
    if (request.kind === "press" && !this.#pressed.has(request.key)) {
      this.#pressed.add(request.key);
      await this.#press(request.key).finally(() => this.#pressed.delete(request.key));
    }
    this.#draw();
  }

  async #press(key: string): Promise<unknown> {
    const action = this.#shown?.actions.get(key);
    if (action?.kind === "openStep") this.#stepToOpen = this.#shown?.handIn.missingStep;
    if (this.#shown === undefined || action?.kind === "openStep") return await this.show();
    const wanted = action && pageActionOf(action);
    if (wanted === undefined) return undefined;
    if (wanted.kind === "tab") {
      const isShown = await this.#goTo(wanted.tab);
      return isShown && action?.kind === "updateReport" ? await this.#download() : undefined;
    }
    if (!wanted.isOnCluster) return await this.#context.host.execute(wanted.id);
    await this.#goTo("cluster");
    return await this.#context.host.execute(wanted.id, wanted.given, calledBy("panel"));
  }

  readonly #form: ReportFormActions = {
    typeName: (name) => {
      this.#typedName = name;
      void this.#course.guide.session.store((answers) => withStudentName(answers, name));
    },
    typeStudentNumber: (studentNumber) => this.#lab.change((lab) => ({ ...lab, studentNumber })),
    typeAnswer: (question, answer) =>
      this.#lab.change((lab) => withTypedAnswer(lab, question, answer)),
    download: () => void this.#download(),
  };

  async #download(): Promise<void> {
    const { host } = this.#context;
    await this.#course.guide.session.settled();
    this.#lab.change();
    const { current } = this.#lab;
    if (current === undefined || this.#isWriting) return;
    const student = this.#student(current.stored);
    const report = reportRecordOf(student, pageLabProgress(student, current.cluster));
    this.#isWriting = true;
    try {
      const html = await host.withProgressIfLong("Writing your report", async (signal) => {
        const written = await writeLabReport(
          student,
          current.cluster,
          this.#marked.answers,
          drawInThread,
        );
        return signal.aborted ? undefined : written;
      });
      if (html === undefined) return;
      const outcome = download(reportFileName, "text/html", html);
      if (outcome === "begun") host.showDoneStatus(`${reportFileName} is downloaded.`);
      if (outcome !== "forbidden") this.#lab.change((lab) => ({ ...lab, report }));
    } catch (error) {
      host.output.error(error);
      host.notify("error", `The report could not be written: ${String(error)}`, []);
    } finally {
      this.#isWriting = false;
      this.#draw();
    }
  }

  async #startOver(): Promise<void> {
    const isSure = await this.#context.host.confirmed({
      question: "Start over with a new cluster?",
      detail:
        "The steps that you have done with this cluster then no longer count. Your answers and exercises are kept.",
      yes: "Start Over",
    });
    if (!isSure || !(await this.show())) return;
    const stored = this.#lab.current?.stored;
    if (stored !== undefined)
      await this.#lab.replace({ ...stored, cluster: newCluster(this.#size) });
    await this.show();
  }

  async #forget(): Promise<void> {
    const wasShown = this.#isShown;
    this.#typedName = undefined;
    await this.#lab.close();
    if (wasShown) await this.show();
  }

  #student(stored: StoredLab): PageLabState {
    const { answers } = this.#course;
    const [task, taskId] = [this.#task, this.#taskId];
    // Marking plays the puzzles again, so it is done only after a change.
    if (answers !== this.#marked.answers || (task.practice && !this.#marked.practice)) {
      const evidence = { file: answersFileName, answers, isDamaged: false };
      this.#marked = {
        answers,
        practice: task.practice && markPracticeEvidence(evidence, task.practice),
      };
    }
    const name = this.#typedName ?? answers.name;
    return { task, taskId, stored, name, practice: this.#marked.practice };
  }

  #draw(): void {
    const { shell } = this.#context;
    const { current } = this.#lab;
    const isShown = this.#isShown;
    shell.containers.list.hidden = !isShown;
    const { cluster } = current?.cluster.running ?? {};
    if (isShown && !document.hidden) cluster?.goOn?.();
    else cluster?.standStill?.();
    if (shell.front !== "sheet") this.#typedName = undefined;
    if (!isShown) return;
    if (current !== undefined) return this.#drawLab(current.stored, current.cluster);
    if (this.#lab.isBusy) return;
    if (this.#shown !== undefined) this.#revealList();
    this.#shown = undefined;
    this.#list.show(inOtherTab, "", "cluster");
    shell.toFront("panel");
  }

  #revealList(): void {
    this.#scrolledTo = undefined;
    this.#context.shell.containers.list.scrollIntoView({ block: "nearest" });
  }

  #drawLab(stored: StoredLab, cluster: LabCluster): void {
    const { lab, shell } = this.#context;
    const tab = shell.front === "sheet" ? this.#sheet : "cluster";
    const student = this.#student(stored);
    const progress = pageLabProgress(student, cluster);
    const hasSeenLogs =
      areLogsWorthSeeing(progress) && (tab === "files" || stored.cluster.hasSeenLogs);
    if (hasSeenLogs !== stored.cluster.hasSeenLogs)
      return this.#lab.change((each) => ({ ...each, cluster: { ...each.cluster, hasSeenLogs } }));
    const before = this.#shown?.summary;
    const isTourTaken = this.#marked.answers.lessons.includes("tour");
    const shown = (this.#shown = pageChecklist(progress, stored.cluster, lab, isTourTaken));
    // A step that is done asks its question. If the student has scrolled since, the page stays where it is.
    if (shown.summary !== before && this.#scrolledTo === scrollY) this.#revealList();
    const opens = this.#stepToOpen !== undefined && { opens: this.#stepToOpen };
    this.#list.show(
      { ...withoutButtonsTo(tab, shown), ...opens, pressed: [...this.#pressed] },
      shown.summary,
      tab,
    );
    if (tab === "cluster") return;
    const form = {
      name: student.name,
      studentNumber: stored.studentNumber,
      answers: askedQuestions(student),
      labels: shown.checklist.labels,
      status: shown.handIn.text,
      isWriting: this.#isWriting,
    };
    const sheet =
      tab === "report"
        ? reportSheet(form, this.#form)
        : tab === "files"
          ? filesSheet(cluster)
          : outputSheet(cluster);
    render(sheet, shell.containers.sheet);
  }
}
