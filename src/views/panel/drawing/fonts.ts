import { captionSize, labelSize, sketchTextSize, unitless } from "./sizes.ts";

/** The fonts of the style sheets, as `textWidth` takes them. */
export const fonts = {
  caption: `${captionSize}px`,
  boldCaption: `${unitless.boldWeight} ${captionSize}px`,
  monoCaption: `${captionSize}px mono`,
  label: `${labelSize}px`,
  boldLabel: `${unitless.boldWeight} ${labelSize}px`,
  monoLabel: `${labelSize}px mono`,
  sketch: `${sketchTextSize}px`,
};
