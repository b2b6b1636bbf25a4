import type { PictureRenderer } from "../picture-renderer.ts";

export declare const drawPicture: PictureRenderer["draw"];
