import { nothing, svg, type TemplateResult } from "lit";
import { flightShape, messageRadius, replySign, type ShapedMessage } from "./message-shape.ts";

/** The panel's sign for a message that travels in this direction. The element around it needs the colour `--term`. */
export function messageFigure(look: ShapedMessage, degrees = 0): TemplateResult {
  const { kind, entries, success } = look;
  const isHeartbeat = kind === "AppendEntries" && entries === 0;
  const shape = flightShape(look, isHeartbeat ? messageRadius.dot : messageRadius.full);
  return svg`<g class=${success === null ? "" : "is-reply"}>
    <path class="flight-shape" d=${shape} transform=${`rotate(${entries > 0 ? 0 : degrees})`} />
    ${success === null ? nothing : svg`<path class="flight-sign" d=${replySign(look)} />`}
  </g>`;
}
