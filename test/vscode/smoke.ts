/**
 * The smoke test: the beginnings of the titles of a few short tests. Together they load each bundle of the
 * extension, start the language server and run work in threads. An older VS Code has an older Node and an
 * older Chromium, and that is where they would show.
 */
export const smoke: readonly string[] = [
  "activation the extension becomes active",
  "the logs of nodes a conflict that is planted",
  "the marks of a class a folder is marked",
  "the panel opens with a cluster",
  "Export Picture what the panel shows is saved",
  "scenarios a scenario is played by its path",
];
