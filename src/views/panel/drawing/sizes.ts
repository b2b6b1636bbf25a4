// The sizes, in pixels, with which the layouts compute and the style sheets draw. `UPDATE=1 npm run check` writes
// each one into media/panel/sizes.css: `legendHeight` becomes `--legend-height`.

export const captionSize = 11;
export const labelSize = 12;
/** The texts of the tour's simple picture. */
export const sketchTextSize = 19;

/** The room at each side of the actions and of the player. */
export const bandPadding = 12;
export const minPictureHeight = 130;
export const legendHeight = 18;
/** The player in one row, without its border. */
export const playerRowHeight = 43;

/** The scroll bar below the logs. */
export const logScrollHeight = 10;
/** The legend below the logs, and the room below it. */
export const logLegendHeight = 14;
export const logLegendMargin = 4;

/** The room between two buttons, and at each side of a button's label. A narrow panel has the tight ones. */
export const toolGap = 5;
export const tightToolGap = 4;
export const buttonPadding = 8;
export const tightButtonPadding = 4;
export const iconButtonWidth = 26;
export const playButtonWidth = 78;
/** The end of the player, which has Return to Live. */
export const playerEndWidth = 104;
/** The same, if Return to Live is an icon. */
export const tinyPlayerEndWidth = 46;
/** The way back from a branch, in two lines. */
export const tightBackWidth = 72;
/** The box for an entry with its buttons, and the room after it. */
export const minClientWidth = 234;
export const maxClientWidth = 420;
export const clientGap = 16;
/** The name of the selection. */
export const maxTargetNameWidth = 110;
export const maxRunChipWidth = 130;

/**
 * The widths of the page at which its bands change. A container query cannot read a variable, so it names the width
 * in a comment, and `UPDATE=1 npm run check` writes the number.
 */
export const breakpoints = {
  /** From this width on, the actions have one row, and so has the player. A laptop at 200 % is just wider. */
  oneRow: 620,
  /** Below this width, the buttons have the tight sizes. */
  tight: 420,
  /** Below this width, Return to Live is an icon, and Details is in the menu. */
  tiny: 300,
};

/** The numbers that are not pixels. */
export const unitless = {
  boldWeight: 600,
  /** The percentage of the page's width that the box for an entry takes in one row. */
  clientPercent: 34,
};
