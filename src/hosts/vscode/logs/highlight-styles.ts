import {
  OverviewRulerLane,
  ThemeColor,
  type DecorationRenderOptions,
  type ThemableDecorationAttachmentRenderOptions,
} from "vscode";
import { termColourId } from "../../../commands/index.ts";
import { unreachable } from "../../../raft/index.ts";
import { entryMarks, type WinMark } from "../../../sources/node-files/index.ts";
import type {
  EntryMark,
  HighlightSpan,
  LineHighlight,
  NodeNameIcon,
} from "../../../sources/file-text/index.ts";
import { termColourCount, type TermColours } from "../../../trace/index.ts";

/** Each state of an entry has its own sign and its own outline, so none depends on colour. */
type Shape =
  | "text"
  | "faint"
  | "bold"
  | "italic"
  | "icon"
  | "ruler"
  | "note"
  | "tinted"
  | "filled"
  | "outlined"
  | "dashed"
  | "boxed"
  | EntryMark;

/** A part of a line, with the way in which it is drawn. */
export interface StyledSpan {
  readonly shape: Shape;
  /** The id of a theme colour. */
  readonly colour: string;
  readonly line: number;
  readonly start: number;
  readonly end: number;
  /** The text of a note. */
  readonly text?: string;
  readonly icon?: NodeNameIcon;
  /** True if the sign of an entry covers the spaces before it. */
  readonly isInIndent?: boolean;
}

const muted = "raftLab.logMuted";
const plain = "editor.foreground";
const differing = "editorError.foreground";

export function styledSpansOf(
  { line, spans, entry }: LineHighlight,
  isSelected: boolean,
  termColours: TermColours,
): readonly StyledSpan[] {
  const styled = spans.flatMap((span): StyledSpan[] => {
    const { start, end, icon } = span;
    const [shape, colour] = styleOf(span, colourOf(span, termColours), isSelected);
    const own = { shape, colour, line, start, end };
    if (icon === undefined) return [own];
    return [own, { ...own, shape: "icon", start: icon.column, end: icon.column + 1, icon }];
  });
  if (entry === undefined) return styled;
  const { mark, term, column, isInIndent, note, noteColumn, isLeftover = false } = entry;
  const colour = {
    differs: isLeftover ? plain : differing,
    plain: muted,
    committed: null,
    open: null,
  }[mark];
  // Only a sign at the start of a line needs room to stay aligned.
  if (mark !== "plain" || column === 0)
    styled.push({
      shape: mark,
      colour: colour ?? termColourId(term, termColours),
      line,
      start: column,
      end: column + 1,
      isInIndent,
    });
  return note === "" ? styled : [...styled, noteSpan(line, noteColumn, note)];
}

function colourOf(
  { term, leader }: Pick<HighlightSpan, "leader"> & { readonly term?: number | null },
  termColours: TermColours,
): string | undefined {
  if (term != null) return termColourId(term, termColours);
  // A node may have the number 0, but that term has no colour.
  return leader === undefined ? undefined : termColourId(leader + termColourCount);
}

function styleOf(
  { kind }: HighlightSpan,
  own: string | undefined,
  isSelected: boolean,
): readonly [Shape, string] {
  const ofTerm = own ?? muted;
  switch (kind) {
    case "term":
      return ["text", ofTerm];
    case "muted":
      return ["text", muted];
    case "colourCode":
      return ["faint", muted];
    case "plain":
      return ["text", own ?? plain];
    case "name":
    case "node":
      return ["bold", own ?? plain];
    case "role":
      return ["italic", plain];
    case "win":
      // VS Code draws the selection behind a filled chip, where nobody would see it.
      return [isSelected ? "outlined" : "filled", own ?? plain];
    case "newLeader":
      return ["outlined", ofTerm];
    case "end":
      return ["dashed", plain];
    case "failure":
      return ["boxed", differing];
    case "command":
      return ["tinted", ofTerm];
    case "openCommand":
      return ["dashed", ofTerm];
    default:
      return unreachable(kind);
  }
}

export function rulerSpan(win: WinMark, termColours: TermColours): StyledSpan {
  const colour = colourOf(win, termColours) ?? muted;
  return { shape: "ruler", colour, line: win.line, start: 0, end: 0 };
}

export function noteSpan(line: number, column: number, text: string): StyledSpan {
  return { shape: "note", colour: muted, line, start: column, end: column, text };
}

/**
 * A note does not wrap, so it must be narrower than the editor's font allows. The API has no option for the font,
 * but passes `textDecoration` on as CSS.
 */
const narrowFont = "none; font-family: system-ui, sans-serif; font-size: max(85%, 11px)";

export function renderOptionsOf({
  shape,
  colour,
  icon,
  isInIndent,
}: StyledSpan): DecorationRenderOptions {
  const room = { width: "2ch", ...(isInIndent === true && { margin: "0 0 0 -2ch" }) };
  const color = new ThemeColor(colour);
  const chip = { fontWeight: "bold", fontStyle: "normal", borderRadius: "4px", borderWidth: "1px" };
  const hollow = { ...chip, color: new ThemeColor("editor.foreground"), borderColor: color };
  switch (shape) {
    case "text":
      return { color, fontWeight: "normal", fontStyle: "normal" };
    case "faint":
      return { color, opacity: "0.5" };
    case "bold":
      return { color, fontWeight: "bold", fontStyle: "normal" };
    case "italic":
      return { color, fontStyle: "italic" };
    case "icon":
      return icon === undefined ? {} : { before: iconOf(icon) };
    case "ruler":
      // Git's changes are in the left lane, and problems in the right one.
      return { overviewRulerColor: color, overviewRulerLane: OverviewRulerLane.Center };
    case "note":
      return {
        after: { color, fontStyle: "italic", margin: "0 0 0 1ch", textDecoration: narrowFont },
      };
    case "tinted":
      // If the lines wrap, solid chips break into blocks that look like a chessboard.
      return { ...hollow, backgroundColor: translucent(colour, 14) };
    case "filled": {
      const background = new ThemeColor("editor.background");
      // The border keeps the chips of neighbouring lines apart.
      const gap = { borderStyle: "solid none", borderColor: background };
      return { ...chip, ...gap, color: background, backgroundColor: color };
    }
    case "outlined":
      return { ...hollow, borderStyle: "solid" };
    case "dashed":
      return { ...hollow, borderStyle: "dashed" };
    case "boxed":
      return { ...hollow, color, borderStyle: "solid", borderRadius: "0" };
    // An entry without a sign keeps its room, so that it stays aligned with one that gets a sign.
    case "plain":
      return { before: { contentText: "\u00a0", ...room } };
    case "committed":
    case "open":
    case "differs":
      return {
        before: { contentText: entryMarks[shape], color, fontWeight: "bold", ...room },
      };
    default:
      return unreachable(shape);
  }
}

/** Three nodes differ in their fill, and the next three are round. VS Code wraps a line without its icon, so that is narrow. */
function iconOf({ style, label }: NodeNameIcon): ThemableDecorationAttachmentRenderOptions {
  const fill = style % 3;
  const isSolid = fill === 1;
  const isHollow = fill === 2;
  const radius = style < 3 ? "2px" : "50%";
  const box = `box-sizing: border-box; border-radius: ${radius}; vertical-align: middle`;
  return {
    contentText: label,
    color: new ThemeColor(isSolid ? "editor.background" : plain),
    backgroundColor: translucent(plain, isSolid ? 100 : isHollow ? 0 : 30),
    border: `1px solid ${translucent(plain, isHollow ? 100 : 0)}`,
    fontWeight: "bold",
    fontStyle: "normal",
    width: "1.3em",
    margin: "-2px 0.5em 0 0",
    textDecoration: `none; ${box}; font-size: max(80%, 11px); line-height: calc(1.3em - 2px); text-align: center`,
  };
}

/** A ThemeColor cannot be made translucent, but the editor has each one as a CSS variable. */
function translucent(colour: string, percent: number): string {
  return `color-mix(in srgb, var(--vscode-${colour.replaceAll(".", "-")}) ${percent}%, transparent)`;
}
