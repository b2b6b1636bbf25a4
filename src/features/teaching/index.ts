// What a course needs around the cluster. The hosts enter at `cli/teaching-cli.ts`,
// `vscode/teaching-in-window.ts` and `web/teaching-in-page.ts`.
//
// - The lab (docs/lab.md, docs/marking.md): `report/` writes a student's report, and `marking/` marks a class.
//   `checklist/` uses that marking to show a student how far they are. `web/lab/` joins them in the web page.
// - Practice: `tour/`, `puzzles/` and `questions/` are made from simulations, which `board/` describes.
//   `answers/` stores what a student did, and `practice/` joins everything into a course.
//
// `pages/` has the webviews. `commands/` is for any host: it makes a `TourGuide`, and gives a `PracticeGuide` a
// page, an outline and a place for the answers. Parts import each other through their own index, so that the
// web page gets no code that needs Node.

export { markSubmissionsJob } from "./marking/node/index.ts";
