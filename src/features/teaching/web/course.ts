import { Emitter } from "../../../commands/index.ts";
import type { PracticeAnswers } from "../answers/index.ts";
import { PracticeGuide } from "../commands/index.ts";
import { CannotUnpack } from "../../../sources/saved/packed/index.ts";
import {
  areFromDifferentStudents,
  mergeLoadedAnswers,
  unpackTask,
  type OutlineRow,
  type PackedTask,
} from "../practice/index.ts";
import {
  decodePracticeRequest,
  type PracticeScreen,
  type PracticeUpdate,
} from "../pages/practice/index.ts";
import { readEmbeddedPageData } from "../../../hosts/web/ui/embedded-page-data.ts";
import { PageFrame } from "../../../hosts/web/ui/page-frame.ts";
import type { BarItem } from "../../../hosts/web/window/bar.ts";
import { isLabInFront } from "../../../hosts/web/window/simulation.ts";
import type { WebContext } from "../../../hosts/web/window/web-context.ts";
import { AnswersFile } from "./answers-file.ts";
import { BrowserAnswers } from "./browser-answers.ts";
import { OutlineList } from "./outline-list.ts";

/** The puzzles and questions in the web page: their frame, the outline beside it, and the teacher's task. */
export class WebCourse {
  readonly #context: WebContext;
  readonly #answers = new BrowserAnswers();
  readonly #changed = new Emitter<void>();
  readonly #removed = new Emitter<void>();
  readonly #outline: OutlineList;
  /** Until the practice is shown or a lesson ends, nothing is stored. */
  #setting: Promise<Setting> | undefined;
  #packed: Promise<PackedTask | string | undefined> | undefined;
  /** True if the teacher's task ends with a report, and not with the file of answers. */
  #hasTeachersLab = false;
  #frame: PageFrame | undefined;
  #screen: PracticeScreen | null = null;
  #warning: { dispose(): void } | undefined;

  readonly guide: PracticeGuide;
  /** Fires after each step of the practice page. */
  readonly onDidChange = this.#changed.event;
  readonly onDidRemove = this.#removed.event;
  readonly section: BarItem;
  readonly file: AnswersFile;

  constructor(context: WebContext, showLab: () => unknown) {
    const { host, shell } = context;
    this.#context = context;
    this.guide = new PracticeGuide(host, {
      ownStorage: this.#answers.storage,
      look: async () => ({
        ...(await (this.#setting ??= this.#open())),
        hasTakenTour: false,
        storage: null,
      }),
      show: (outline, screen) => this.#show(outline, screen),
      reveal: () => this.#reveal(),
      select: (row, opens) => this.#outline.select(row, opens),
      download: () => file.download(),
      isDownloadHandedIn: () => !this.#hasTeachersLab,
      savedMoves: (puzzleId) => this.#moves?.load(puzzleId),
    });
    const file: AnswersFile = (this.file = new AnswersFile(host, this.guide, this.#answers));
    this.#outline = new OutlineList(shell.containers.outline, {
      choose: (argument) => host.execute("raftLab.practise", argument),
      download: () => file.download(),
      showLab: () => (this.#hasTeachersLab ? showLab : undefined),
    });
    host.offer({ "raftLab.practise": (raw) => this.guide.practise(raw) }, context);
    this.section = {
      area: "sections",
      label: "Practice",
      icon: "extensions",
      press: () => (this.#screen === null ? host.execute("raftLab.practise") : this.#reveal()),
      isCurrent: () => shell.front === "practice",
    };
    // That file lacks the lab, whose download is the report.
    shell.add({
      area: "menu",
      label: "Download My Answers",
      icon: "desktop-download",
      press: () => file.download(),
      isOffered: () => !isLabInFront(context),
    });
    for (const [label, icon, press] of [
      ["Load My Answers…", "folder-opened", () => file.chooseAndLoad()],
      ["Remove My Answers…", "trash", async () => (await file.remove()) && this.#removed.fire()],
    ] as const) {
      shell.add({ area: "menu", label, icon, press });
    }
  }

  /** The student's name and exercises, as of the guide's last step. */
  get answers(): PracticeAnswers {
    return this.#answers.storage.answers;
  }

  /** The key of the student's lab. It is known after the guide's first step. */
  get labKey(): string {
    return this.#answers.labKey;
  }

  /** A slide begins anew, or a class would see its teacher's rehearsal. */
  get #moves() {
    return this.#context.shell.isSlide ? undefined : this.#answers.moves;
  }

  /** Shows the exercises of the teacher's task. Returns false if the page has none that can be read. */
  async showTask(): Promise<boolean> {
    if (typeof (await this.packedTask()) !== "object") return false;
    // The outline must be there while a question asks for the name, and if the student gives none.
    this.#context.shell.toFront("practice");
    await this.#context.host.execute("raftLab.practise");
    return true;
  }

  async #open(): Promise<Setting> {
    const packed = await this.packedTask();
    const own = typeof packed === "string" ? undefined : packed;
    this.#hasTeachersLab = own?.lab !== undefined;
    const earlier = this.#answers.open(own?.id ?? null);
    if (earlier !== undefined) {
      await this.#answers.storage.change((answers) =>
        areFromDifferentStudents(answers, earlier)
          ? answers
          : mergeLoadedAnswers(answers, earlier, () => true),
      );
    }
    this.#answers.watch(() => void this.guide.session.refresh());
    return { task: own?.task ?? null, mistake: typeof packed === "string" ? packed : null };
  }

  /** The page's task, or why it cannot be read; undefined if the page has none. */
  packedTask(): Promise<PackedTask | string | undefined> {
    return (this.#packed ??= this.#unpackTask());
  }

  async #unpackTask(): Promise<PackedTask | string | undefined> {
    const damaged = "The task in this page cannot be read. Get the page again from your teacher.";
    try {
      const files = await (await readEmbeddedPageData()).course?.();
      return files && (unpackTask(files) ?? damaged);
    } catch (error) {
      if (error instanceof CannotUnpack) return `${error.message} ${damaged}`;
      throw error;
    }
  }

  #show(outline: readonly OutlineRow[], screen: PracticeScreen | null): void {
    this.#outline.show(outline);
    const isNew = screen !== this.#screen;
    this.#screen = screen;
    if (isNew) this.#post();
    const state = this.guide.session.savedState;
    if (state?.exercise.kind === "puzzle") this.#moves?.save(state.exercise.id, state.moves);
    this.#warnOfStorage();
    this.#changed.fire();
  }

  #reveal(): void {
    const { shell } = this.#context;
    shell.toFront("practice");
    if (this.#frame === undefined) {
      const onMessage = (request: unknown) => this.#onMessage(request);
      this.#frame = new PageFrame({ name: "practice", title: "Raft Practice", onMessage });
      shell.containers.practice.append(this.#frame.element);
    }
    // A page in another site's frame must not take the focus from that site.
    if (document.hasFocus()) this.#frame.element.focus();
    this.#post();
  }

  #onMessage(raw: unknown): void {
    const request = decodePracticeRequest(raw);
    if (request?.kind === "ready") this.#post();
    else if (request !== undefined) void this.guide.perform(request, request.turn);
  }

  /** A hidden frame has no size to draw in. */
  #post(): void {
    if (this.#screen === null || this.#context.shell.front !== "practice") return;
    this.#frame?.post({ screen: this.#screen } satisfies PracticeUpdate);
  }

  #warnOfStorage(): void {
    const { shell } = this.#context;
    if (this.#answers.canStore || this.#screen === null) {
      this.#warning?.dispose();
      this.#warning = undefined;
      return;
    }
    // The site around a frame can also forbid downloads, and the question before leaving.
    this.#warning ??= shell.warn(
      parent === window
        ? "This browser cannot store your answers. Choose Download My Answers before you leave."
        : "Your answers cannot be stored here. Open this page in its own tab before you begin, or choose Download My Answers before you leave.",
    );
  }
}

interface Setting {
  readonly task: PackedTask["task"];
  readonly mistake: string | null;
}
