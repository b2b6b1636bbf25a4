// Joins the features of the web page. Each has a folder, and imports `window` and `ui`, never another feature.
// Each view runs unchanged in a frame of its own. A link, a dropped file and a packed run or course are data:
// they are decoded within `linkLimits` and `pageLimits`, their text stays text, and a damaged one gets a sentence.

import { Lab, notifyOfProblems, sharedCommands, TourGuide } from "../../commands/index.ts";
import { WebCourse } from "./course/course.ts";
import { LandingPage } from "./landing/landing-page.ts";
import { installDeepLinks } from "./link/links.ts";
import { installMenusAndKeys } from "./menus/menus.ts";
import { downloadPicture } from "./pictures/download-picture.ts";
import { registerSavedRunCommands, showEmbeddedRun } from "./saved/saved-runs.ts";
import { WebScenarios } from "./scenarios/scenarios.ts";
import { tourButton } from "./scenarios/tour-button.ts";
import { acceptDroppedFiles } from "./ui/dropped-files.ts";
import { WebHost } from "./ui/host.ts";
import { embeddedAssetText } from "./ui/embedded-assets.ts";
import { addStyles } from "./ui/styles.ts";
import { markPageReady } from "./ui/load-status.ts";
import { addLicencesMenuItem } from "./window/licences.ts";
import { PanelInFrame } from "./window/panel.ts";
import type { WebContext } from "./window/web-context.ts";
import { Shell } from "./window/shell.ts";
import { addSimulationButtons, withFallbackSimulation } from "./window/simulation.ts";

addStyles(document, embeddedAssetText("shell.css"));
acceptDroppedFiles(document);
const shell = new Shell();
const host = new WebHost();
const lab = new Lab();
const panel = new PanelInFrame(shell, lab, host);
const context: WebContext = { host, lab, panel, shell };
notifyOfProblems(context);
addSimulationButtons(context);
const course = new WebCourse(context);
const guide = new TourGuide(panel, () => void course.guide.playedToEnd("tour"));
host.offer(withFallbackSimulation(sharedCommands(guide)), context);
const scenarios = new WebScenarios(context, course.guide);
for (const item of [tourButton(context, guide), scenarios.section, course.section]) shell.add(item);
const landingPage = new LandingPage(context);
registerSavedRunCommands(context);
installMenusAndKeys(context);
host.offer({ "raftLab.exportPicture": downloadPicture }, context);
markPageReady();

installDeepLinks(context, {
  guide,
  lessonOf: (run) => scenarios.nameOf(run),
  exercise: () => course.guide.session.savedState?.exercise,
  onDidPractise: course.onDidChange,
  showTask: () => course.showTask(),
  showLandingPage: () => landingPage.open(),
  showOwnRun: () => showEmbeddedRun(context),
});
addLicencesMenuItem(context);
