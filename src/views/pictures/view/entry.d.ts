import type { Drawing } from "../index.ts";

export declare const draw: Drawing["draw"];
