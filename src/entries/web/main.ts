// Joins the parts of the web page. Each is in hosts/web, and imports `window` and `ui`, never another part.
// Each view runs unchanged in a frame of its own. A link, a dropped file and a packed run or course are data:
// they are decoded within `linkLimits` and `pageLimits`, their text stays text, and a damaged one gets a sentence.

import { Lab, notifyOfProblems, sharedCommands } from "../../commands/index.ts";
import { teachingInPage } from "../../features/teaching/web/teaching-in-page.ts";
import { LandingPage } from "../../hosts/web/landing/landing-page.ts";
import { installDeepLinks } from "../../hosts/web/link/links.ts";
import { installMenusAndKeys } from "../../hosts/web/menus/menus.ts";
import type { PageCourse } from "../../hosts/web/page-course.ts";
import { downloadPicture } from "../../hosts/web/pictures/download-picture.ts";
import { registerSavedRunCommands, showEmbeddedRun } from "../../hosts/web/saved/saved-runs.ts";
import { WebScenarios } from "../../hosts/web/scenarios/scenarios.ts";
import { acceptDroppedFiles } from "../../hosts/web/ui/dropped-files.ts";
import { WebHost } from "../../hosts/web/ui/host.ts";
import { embeddedAssetText } from "../../hosts/web/ui/embedded-assets.ts";
import { addStyles } from "../../hosts/web/ui/styles.ts";
import { markPageReady } from "../../hosts/web/ui/load-status.ts";
import { addLicencesMenuItem } from "../../hosts/web/window/licences.ts";
import { PanelInFrame } from "../../hosts/web/window/panel.ts";
import type { WebContext } from "../../hosts/web/window/web-context.ts";
import { Shell } from "../../hosts/web/window/shell.ts";
import {
  addSimulationButtons,
  guardWaitingEntries,
  withFallbackSimulation,
} from "../../hosts/web/window/simulation.ts";

addStyles(document, embeddedAssetText("shell.css"));
acceptDroppedFiles(document);
const shell = new Shell();
const host = new WebHost();
const lab = new Lab();
const panel = new PanelInFrame(shell, lab, host);
const context: WebContext = { host, lab, panel, shell };
notifyOfProblems(context);
addSimulationButtons(context);
guardWaitingEntries(context);
host.offer(withFallbackSimulation(sharedCommands), context);
const features: { readonly course?: PageCourse } = {
  course: teachingInPage(context),
};
const { course } = features;
const scenarios = new WebScenarios(context, course?.practice);
for (const item of [
  course?.tourButton,
  scenarios.section,
  course?.practiceButton,
  course?.labButton,
]) {
  if (item !== undefined) shell.add(item);
}
const landingPage = new LandingPage(context, course?.labButton);
registerSavedRunCommands(context);
installMenusAndKeys(context);
host.offer({ "raftLab.exportPicture": downloadPicture }, context);
markPageReady();

installDeepLinks(context, {
  guide: course?.guide,
  lessonOf: (run) => scenarios.nameOf(run),
  exercise: () => course?.exercise(),
  onDidPractise: (listener) => course?.onDidPractise(listener),
  showLab: () => course?.showLab() ?? Promise.resolve(false),
  showTask: () => course?.showTask() ?? Promise.resolve(false),
  showLandingPage: () => landingPage.open(),
  showOwnRun: () => showEmbeddedRun(context),
});
addLicencesMenuItem(context);
