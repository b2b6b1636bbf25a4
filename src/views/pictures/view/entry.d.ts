import type { Drawing } from "../drawing.ts";

export declare const drawPicture: Drawing["draw"];
