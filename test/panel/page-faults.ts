import { isDeepStrictEqual } from "node:util";
import { inPage, type Evaluator, type ShownDocuments } from "./in-page.ts";
import { lineSlack, visibleLines, type Edges, type VisibleLine } from "./visible-lines.ts";

/** The tour and the puzzles shrink their picture as a whole. In a low or narrow window, that takes its letters along. */
const minFontSize = { fixed: 11, scaled: 6.5 };

/** All that makes a page look broken. A whole page has none. */
export async function faultsOnPage(page: Evaluator): Promise<readonly string[]> {
  const lines = await visibleLines(page);
  const faults = [...lines.flatMap(faultsOfLine), ...coveredLines(lines)];
  for (const find of [
    buttonsWithoutRoom,
    repeatedSentences,
    namesOutsideShapes,
    rowsOutsideTables,
    playerOutOfSight,
    bandsWithoutRoom,
    zoomedParts,
    shapesWithoutStyle,
  ])
    faults.push(...(await inPage(page, find)));
  return [...new Set(faults)];
}

function faultsOfLine({ text, isCut, fontSize, isScaled }: VisibleLine): readonly string[] {
  const pixels = Math.round(fontSize * 10) / 10;
  return [
    ...(isCut ? [`“${text}” is cut`] : []),
    ...(pixels < minFontSize[isScaled ? "scaled" : "fixed"]
      ? [`“${text}” is too small: ${pixels} px`]
      : []),
  ];
}

function coveredLines(lines: readonly VisibleLine[]): readonly string[] {
  const overlap = (one: Edges, other: Edges) =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1 &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 2 * lineSlack;
  return lines.flatMap((line, at) =>
    lines
      .slice(at + 1)
      // A line that ends in an ellipsis has two boxes: its whole text, and the visible part.
      .filter((other) => other.textNumber !== line.textNumber)
      .filter((other) => other.documentNumber === line.documentNumber)
      // A picture file draws the halo of a text as a second text in the same place.
      .filter((other) => other.text !== line.text || !isDeepStrictEqual(other.box, line.box))
      .filter((other) => overlap(line.box, other.box))
      .map((other) => `“${line.text}” covers “${other.text}”`),
  );
}

// The functions below run in the page.

function buttonsWithoutRoom(documents: ShownDocuments): readonly string[] {
  return documents().flatMap((page) => {
    const buttons = [...page.querySelectorAll(".toolbar :is(.tool, .chip, input)")].filter((each) =>
      each.checkVisibility(),
    );
    const boxes = buttons.map((button) => button.getBoundingClientRect());
    return boxes.flatMap((box, at) => {
      const overlaps = (other: DOMRect) =>
        Math.min(box.right, other.right) - Math.max(box.left, other.left) > 1 &&
        Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top) > 5;
      return box.right > page.documentElement.clientWidth || boxes.slice(at + 1).some(overlaps)
        ? [`the button “${buttons[at]?.textContent.trim()}” has no room`]
        : [];
    });
  });
}

/** The headline must not say what the story says below it. */
function repeatedSentences(documents: ShownDocuments): readonly string[] {
  const isInSight = (part: Element) => {
    const { left, top, width, height } = part.getBoundingClientRect();
    const [x, y] = [left + Math.min(4, width / 2), top + Math.min(8, height / 2)];
    return (
      !part.matches(".visually-hidden") && part.contains(part.ownerDocument.elementFromPoint(x, y))
    );
  };
  const sentencesIn = (selector: string) =>
    documents()
      .flatMap((page) => [...page.querySelectorAll(selector)])
      .filter(isInSight)
      .map(({ textContent }) => textContent.replaceAll(/\s+/g, " ").trim().replace(/\.$/, ""));
  const below = sentencesIn(".episode-text, .event-text, .summary p");
  const twice = sentencesIn(".say-notes > *").filter((sentence) => below.includes(sentence));
  return twice.map((sentence) => `“${sentence}” stands twice`);
}

/** The corners of each letter of a node's name and term must lie inside the line of its outline. */
function namesOutsideShapes(documents: ShownDocuments): readonly string[] {
  const ruler = new OffscreenCanvas(1, 1).getContext("2d");
  if (ruler === null) throw new Error("the browser cannot measure texts");
  const leavesShape = (text: SVGTextElement, outline: SVGGeometryElement) => {
    const { fontWeight, fontSize, fontFamily } = getComputedStyle(text);
    // A small size would give whole pixels only.
    const enlarged = 20;
    ruler.font = `${fontWeight} ${Number.parseFloat(fontSize) * enlarged}px ${fontFamily}`;
    return text.textContent.split("").some((letter, at) => {
      const { x, y } = text.getStartPositionOfChar(at);
      const ink = ruler.measureText(letter);
      return [-ink.actualBoundingBoxLeft, ink.actualBoundingBoxRight].some((right) =>
        [-ink.actualBoundingBoxAscent, ink.actualBoundingBoxDescent].some((down) => {
          const corner = new DOMPoint(x + right / enlarged, y + down / enlarged);
          return !outline.isPointInFill(corner);
        }),
      );
    });
  };
  return documents()
    .flatMap((page) => [...page.querySelectorAll<SVGTextElement>(".node-name, .node-term")])
    .filter((text) => text.getBoundingClientRect().width > 0)
    .flatMap((text) => {
      const outline = text.closest(".node")?.querySelector<SVGGeometryElement>(".node-outline");
      return outline == null || leavesShape(text, outline)
        ? [`“${text.textContent}” leaves its shape`]
        : [];
    });
}

function rowsOutsideTables(documents: ShownDocuments): readonly string[] {
  return documents()
    .flatMap((page) => [...page.querySelectorAll(".log-table-picture")])
    .flatMap((table) => {
      const { bottom, right } = table.getBoundingClientRect();
      const parts = [...table.querySelectorAll(".log-table-row :is(.row-name, .cell-box)")];
      const boxes = parts.map((part) => part.getBoundingClientRect());
      return boxes.some((box) => box.bottom > bottom + 1 || box.right > right + 1)
        ? ["a row of the logs lies outside its table"]
        : [];
    });
}

/** The user must reach Pause, Step, Back and Next without scrolling, also if the page is in a frame. */
function playerOutOfSight(documents: ShownDocuments): readonly string[] {
  return documents()
    .flatMap((page) => [...page.querySelectorAll(".player, .player-tools, .beat-buttons")])
    .filter((player) => player.checkVisibility())
    .flatMap((player) => {
      const { bottom } = player.getBoundingClientRect();
      const { documentElement, defaultView } = player.ownerDocument;
      const frame = (defaultView?.frameElement ?? documentElement).getBoundingClientRect();
      const inWindow = frame.top + (bottom * frame.height) / documentElement.clientHeight;
      return inWindow > Math.min(innerHeight, frame.bottom) + 1
        ? ["the player is out of sight"]
        : [];
    });
}

/** Only Details and the head of a run, such as a diagnosis, may push the bands out of the page. */
function bandsWithoutRoom(documents: ShownDocuments): readonly string[] {
  return documents()
    .flatMap((page) => [...page.querySelectorAll(".stage:not(.has-details)")])
    .filter((stage) => stage.querySelector(".scenario")?.checkVisibility() !== true)
    .filter(({ scrollHeight, clientHeight }) => scrollHeight > clientHeight + 1)
    .map(() => "the bands do not fit into the page");
}

/** WebKit applies `zoom` twice to a `transform` in the style of an SVG element. This check shows that in any engine. */
function zoomedParts(documents: ShownDocuments): readonly string[] {
  return documents()
    .flatMap((page) => [...page.querySelectorAll(":has(svg), svg")])
    .filter((part) => !["1", "normal"].includes(getComputedStyle(part).zoom))
    .map((part) => `${part.getAttribute("class") ?? part.localName} uses zoom`);
}

/** A figure has its colours as attributes. A shape whose class has lost its rule gets none, and is black. */
function shapesWithoutStyle(documents: ShownDocuments): readonly string[] {
  return documents()
    .flatMap((page) => [
      ...page.querySelectorAll("figure :is(path, rect, circle):not([fill], [stroke])"),
    ])
    .map(({ localName }) => `a ${localName} of a figure has no colour`);
}
