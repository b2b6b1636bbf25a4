import { onDroppedFile } from "../../../hosts/web/ui/dropped-files.ts";
import type { BarItem } from "../../../hosts/web/window/bar.ts";
import { isLabInFront } from "../../../hosts/web/window/simulation.ts";
import type { WebContext } from "../../../hosts/web/window/web-context.ts";
import { embedLimits, htmlOfReport } from "../../../sources/saved/packed/index.ts";
import type { WebCourse } from "./course.ts";
import type { PageLab } from "./lab/index.ts";

/** The ways into the lab. Its code is loaded when it is opened. */
export class LabSection {
  readonly #context: WebContext;
  readonly #course: WebCourse;
  #lab: Promise<PageLab | undefined> | undefined;
  /** False for a task that has only exercises. */
  #isOffered = true;

  readonly button: BarItem;

  constructor(context: WebContext, course: WebCourse) {
    const { shell } = context;
    this.#context = context;
    this.#course = course;
    this.button = {
      area: "sections",
      label: "Your Lab",
      icon: "checklist",
      press: () => this.show(),
      isCurrent: () => isLabInFront(context),
      isOffered: () => this.#isOffered,
    };
    void course.packedTask().then((packed) => {
      this.#isOffered = typeof packed !== "object" || packed.lab !== undefined;
      return shell.refresh();
    });
    onDroppedFile((file) => this.#takeReport(file));
  }

  /** Returns false, and says why, if there is no lab to show. */
  async show(): Promise<boolean> {
    const lab = await this.#load();
    return lab !== undefined && (await lab.show());
  }

  async showTeachersLab(): Promise<boolean> {
    const packed = await this.#course.packedTask();
    return typeof packed === "object" && packed.lab !== undefined && (await this.show());
  }

  async #load(): Promise<PageLab | undefined> {
    const { host } = this.#context;
    const packed = await this.#course.packedTask();
    if (typeof packed === "string") return void host.refuse(packed);
    if (packed !== undefined && packed.lab === undefined)
      return void host.refuse("The task in this page has exercises, but no lab.");
    return await (this.#lab ??= loadLabCode().then(({ openPageLab }) =>
      openPageLab(this.#context, this.#course, packed),
    ));
  }

  /** Returns false if the file is to be opened as a run. */
  async #takeReport(file: File): Promise<boolean> {
    if (!this.#isOffered || !/\.html?$/i.test(file.name) || file.size > embedLimits.fileBytes)
      return false;
    const bytes = new Uint8Array(await file.arrayBuffer());
    const { labInReport } = await loadLabCode();
    const stored = labInReport(htmlOfReport(bytes));
    if (stored === undefined) return false;
    const own = { label: "Continue This Lab", description: "with its name, answers and steps" };
    const run = { label: "Only Open Its Run", description: "your own lab is not changed" };
    const chosen = await this.#context.host.pickOne({
      title: file.name,
      placeholder: "Is this your report?",
      items: [own, run],
      active: own,
    });
    if (chosen === own) await (await this.#load())?.continueFrom(bytes, stored);
    return chosen !== run;
  }
}

function loadLabCode() {
  return import("./lab/index.ts");
}
