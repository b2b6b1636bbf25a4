import { linkState, type LinkEnds } from "./link-status.ts";
import { filterAvailableButtons } from "./available-commands.ts";
import type { PanelAction } from "./panel-action.ts";
import { isLive, type FlightPicture, type PanelPicture } from "../protocol/protocol.ts";

/** The buttons that act on a message while it is on its way. */
export function messageFaultActions(
  { id, end, arrival }: FlightPicture,
  picture: PanelPicture,
  time: number,
): readonly PanelAction[] {
  if (!isLive(picture.source)) return [];
  const isFlying = end === null && (arrival === null || time < arrival);
  const isEnabled = isFlying && (picture.clock.position === "live" || !picture.source.isObserved);
  const target = { message: id };
  return filterAvailableButtons<PanelAction>(picture.source, [
    { command: "dropMessage", icon: "trash", text: "Drop", key: "D", isEnabled, target },
    { command: "duplicateMessage", icon: "copy", text: "Duplicate", isEnabled, target },
    { command: "holdMessage", icon: "watch", text: "Hold Back", isEnabled, target },
  ]);
}

/** The buttons that act on a link, in both directions or in one. */
export function linkFaultActions(
  { from, to }: LinkEnds,
  picture: PanelPicture,
  nameOf: (id: string) => string,
): readonly PanelAction[] {
  if (!isLive(picture.source)) return [];
  const state = linkState(picture, { from, to });
  const isCut = (one: string, other: string) =>
    picture.cutLinks.some((link) => link.from === one && link.to === other);
  const oneWay = [
    { from, to },
    { from: to, to: from },
  ].filter((direction) => !isCut(direction.from, direction.to));
  const isEnabled = true;
  return [
    ...(state === "cut"
      ? []
      : [
          {
            command: "cutLink",
            icon: "debug-disconnect",
            text: "Cut",
            isEnabled,
            target: { from, to },
          } as const,
        ]),
    ...(state === "whole"
      ? oneWay.map(
          (direction) =>
            ({
              command: "cutLink",
              icon: "debug-disconnect",
              text: `Cut ${nameOf(direction.from)} → ${nameOf(direction.to)}`,
              isEnabled,
              target: { ...direction, isOneWay: true },
            }) as const,
        )
      : [
          {
            command: "healLink",
            icon: "link",
            text: "Heal Link",
            isEnabled,
            target: { from, to },
          } as const,
        ]),
    {
      command: "disturbNetwork",
      icon: "pulse",
      text: "Delay or Lose Messages…",
      isEnabled,
      target: { from, to },
    },
  ];
}
