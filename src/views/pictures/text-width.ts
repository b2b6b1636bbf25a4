/** The fonts of a picture. The first three fonts of `sansFonts` have letters of the same widths. */
export const sansFonts = "Arial, Helvetica, Liberation Sans, sans-serif";
export const monoFonts = "Menlo, Consolas, DejaVu Sans Mono, Liberation Mono, monospace";

/** The widths of the letters from space to tilde, in thousandths of the font size. */
const regular = widthsOf(
  `278 278 355 556 556 889 667 191 333 333 389 584 278 333 278 278
   556 556 556 556 556 556 556 556 556 556 278 278 584 584 584 556
   1015 667 667 722 722 667 611 778 722 278 500 667 556 833 722 778
   667 778 722 667 611 722 667 944 667 667 611 278 278 278 469 556
   333 556 556 500 556 556 278 556 556 222 222 500 222 833 556 556
   556 556 333 500 278 556 500 722 500 500 500 334 260 334 584`,
);
const bold = widthsOf(
  `278 333 474 556 556 889 722 238 333 333 389 584 278 333 278 278
   556 556 556 556 556 556 556 556 556 556 333 333 584 584 584 611
   975 722 722 722 722 667 611 778 722 278 556 722 611 833 722 778
   667 778 722 667 611 722 667 944 667 667 611 333 278 333 584 556
   333 556 611 556 611 556 333 611 611 278 278 556 278 889 611 611
   611 611 389 556 333 611 556 778 556 556 500 389 280 389 584`,
);
/** The width of all letters in Menlo and the DejaVu font. The other monospaced fonts are narrower. */
const monoWidth = 602;
/** The approximate width of all other letters. Chinese, Japanese and Korean characters are square. */
const [otherWidth, squareWidth] = [620, 1000];
const firstSquare = 0x1100;

function widthsOf(text: string): readonly number[] {
  return text.split(/\s+/).map(Number);
}

/** Some machines replace Arial by a wider font. It is wider by this factor at most. */
const spare = 1.13;

/** The width that a text needs, in pixels. */
export function estimateTextWidth(
  text: string,
  {
    size,
    isBold,
    isMono,
  }: { readonly size: number; readonly isBold: boolean; readonly isMono: boolean },
): number {
  const widths = isBold ? bold : regular;
  let sum = 0;
  for (const letter of text) {
    const code = letter.codePointAt(0) ?? 0;
    const known = isMono ? monoWidth : widths[code - 32];
    sum +=
      known !== undefined && code < firstSquare
        ? known
        : code < firstSquare
          ? otherWidth
          : squareWidth;
  }
  return (sum * size * (isMono ? 1 : spare)) / 1000;
}

/** A stand-in for the part of a canvas that measures texts. */
export function createFakeCanvas(): {
  font: string;
  measureText(text: string): { readonly width: number };
} {
  return {
    font: "",
    measureText(text) {
      const size = Number(/([\d.]{1,9})px/.exec(this.font)?.[1] ?? 11);
      const isBold = /^[6-9]00 /.test(this.font);
      return {
        width: estimateTextWidth(text, { size, isBold, isMono: this.font.endsWith("monospace") }),
      };
    },
  };
}
