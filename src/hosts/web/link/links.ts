import type { Run } from "../../../run/index.ts";
import { closeWarnings } from "../ui/notices.ts";
import { isLabInFront } from "../window/simulation.ts";
import type { WebContext } from "../window/web-context.ts";
import { startDefaultSimulation } from "../window/simulation.ts";
import { lastLocation, rememberLocation } from "./last-location.ts";
import { keepLastMoment } from "./last-moment.ts";
import { PageAddress, type AddressContext, type BrowserHistory } from "./page-address.ts";
import { serializeLink } from "./link.ts";

/** What links need of the other features. */
export interface DeepLinkDependencies extends Pick<
  AddressContext,
  "guide" | "lessonOf" | "showLab" | "showTask" | "showLandingPage"
> {
  /** The exercise of the practice page, unless it comes from a file. */
  readonly exercise: () =>
    | { readonly kind: "puzzle" | "questions"; readonly id: string }
    | undefined;
  readonly onDidPractise: (listener: () => void) => unknown;
  /** Shows the run that was put into this page. Returns false if there is none. */
  readonly showOwnRun: () => Promise<boolean>;
}

/** Shows what the address holds, keeps the address current, and offers to copy it. */
export function installDeepLinks(context: WebContext, features: DeepLinkDependencies): void {
  const { lab, panel, shell } = context;
  let packed: Run | undefined;
  const address = new PageAddress(
    {
      ...context,
      ...features,
      isPacked: (run) => run === packed,
      showPacked: async () => {
        if (packed !== undefined) panel.showOtherRun(packed);
        else if (await features.showOwnRun()) packed = panel.run;
        return packed !== undefined;
      },
      exercise: () => {
        // A link to the student's own cluster would open a copy, which counts for nothing.
        const isOwn = panel.run !== undefined && panel.run === lab.latestStarted?.run;
        if (shell.front === "sheet" || (shell.front === "panel" && isOwn)) return { lab: true };
        if (shell.front !== "practice") return undefined;
        const exercise = features.exercise();
        return exercise === undefined ? "notInPage" : { [exercise.kind]: exercise.id };
      },
      startSimulation: () => startDefaultSimulation(context),
      lastLocation: lastLocation(),
      isSlide: () => shell.isSlide,
      showAsSlide: (isSlide) => shell.showAsSlide(isSlide),
    },
    browserEntries,
  );
  shell.onDidChange(() => address.follow());
  features.onDidPractise(() => address.follow());
  // Back, Forward and an edited address all fire this.
  addEventListener("popstate", () => {
    closeWarnings();
    void address.open();
  });
  shell.add({
    area: "actions",
    label: "Copy Link",
    icon: "link",
    press: () => copyLink(address, { slide: false }, context),
  });
  shell.add({
    area: "menu",
    label: "Copy Link for a Slide",
    icon: "link",
    press: () => copyLink(address, { slide: true }, context),
    isOffered: () => shell.front === "panel" && !isLabInFront(context),
  });
  keepLastMoment(browserEntries, () => address.simulationText);
  void address.open();
}

async function copyLink(
  { link }: PageAddress,
  flags: { readonly slide: boolean },
  { host }: WebContext,
) {
  if (typeof link === "string") {
    host.refuse(
      link === "tooLarge"
        ? "This run is too large for a link. Save the run, and send that file."
        : "A link cannot include the contents of your own file. Send that file instead.",
    );
    return;
  }
  const whole = addressWith(serializeLink({ ...link, ...flags }));
  if (!(await host.copied(whole))) {
    await host.askText({
      title: "Copy Link",
      prompt: "The browser does not let this page use the clipboard. Copy the link from here.",
      placeholder: "",
      value: whole,
      validate: () => ({ isAcceptable: true, message: undefined }),
      button: null,
    });
    return;
  }
  host.showDoneStatus(
    location.protocol === "file:"
      ? "Link copied. It points to a file on this computer. To share it, publish the page on a website."
      : "Link copied.",
  );
}

function addressWith(text: string): string {
  return Object.assign(new URL(location.href), { hash: text }).href;
}

const browserEntries: BrowserHistory = {
  current() {
    const state: unknown = history.state;
    return { text: location.hash.slice(1), runName: typeof state === "string" ? state : undefined };
  },
  write(how, text, runName) {
    if (text !== "") rememberLocation(text);
    try {
      // In another site's frame, Back belongs to that site.
      const isNew = how === "push" && parent === window;
      history[isNew ? "pushState" : "replaceState"](runName ?? null, "", addressWith(text));
    } catch (error) {
      // A sandboxed frame may not change its address. Copy Link does not need that.
      if (!(error instanceof DOMException)) throw error;
    }
  },
};
