export * from "./observed/index.ts";
export * from "./translation/index.ts";
export * from "./wording/index.ts";
