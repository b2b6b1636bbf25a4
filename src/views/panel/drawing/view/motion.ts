const query = window.matchMedia("(prefers-reduced-motion: reduce)");

/** True if the system or VS Code (`workbench.reduceMotion`) asks for reduced motion. */
export function isMotionReduced(): boolean {
  return query.matches || document.body.classList.contains("vscode-reduce-motion");
}
