// This needs lit, which cannot be loaded where exported pictures are drawn. So `view/index.ts` must not have it.
export { figureRadius, nodeFigure } from "./node-figure.ts";
export { messageFigure } from "./message-figure.ts";
