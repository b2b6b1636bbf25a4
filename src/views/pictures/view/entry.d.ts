import type { Drawing } from "../drawing.ts";

export declare const draw: Drawing["draw"];
