import { maxLinkDelayMillis } from "../../cluster/index.ts";
import { paperTiming } from "../../raft/index.ts";
import { refusalText } from "../../views/wording/sentences/index.ts";
import type { Host } from "../host/host.ts";
import type { PickItem, TextValidation } from "../host/prompts.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import type { LinkFaultOptions } from "./fault-arguments.ts";

interface LinkFaultItem extends PickItem {
  /** Null for the item with which the user types another delay and loss. */
  readonly linkFault: LinkFaultOptions | null;
}

const noDelay = { min: 0, max: 0 };
const delayForPicking = { min: 5000, max: 5000 };

/**
 * Lets the user choose how late messages arrive and how many are lost. The delays to choose from depend on
 * the timing of the cluster.
 */
export async function pickLinkFault(
  title: string,
  running: RunningCluster,
  host: Host,
): Promise<LinkFaultOptions | undefined> {
  const { history } = running;
  const { timing } = history.moment(history.count);
  const { heartbeatMillis, electionTimeoutMillis } = timing ?? paperTiming;
  const slow = { min: heartbeatMillis / 2, max: heartbeatMillis * 2 };
  const verySlow = { min: electionTimeoutMillis.min, max: electionTimeoutMillis.max };
  const formatDelay = ({ min, max }: LinkFaultOptions["delay"]) => `delayed by ${min} to ${max} ms`;
  const items: readonly LinkFaultItem[] = [
    { label: "Slow", description: formatDelay(slow), linkFault: { delay: slow, loss: 0 } },
    {
      label: "Too slow for elections",
      description: formatDelay(verySlow),
      linkFault: { delay: verySlow, loss: 0 },
    },
    // Our own cluster can be paused instead.
    ...(running.isOwnProgram
      ? [
          {
            label: "Slow enough to pick a message",
            description: `delayed by ${delayForPicking.max / 1000} s`,
            linkFault: { delay: delayForPicking, loss: 0 },
          },
        ]
      : []),
    {
      label: "Lossy",
      description: "one message in five is lost",
      linkFault: { delay: noDelay, loss: 0.2 },
    },
    {
      label: "Very lossy",
      description: "half of the messages are lost",
      linkFault: { delay: noDelay, loss: 0.5 },
    },
    {
      label: "Back to normal",
      description: "no delay and no loss",
      linkFault: { delay: noDelay, loss: 0 },
    },
    { label: "Custom Delay and Loss…", linkFault: null },
  ];
  const placeholder = "What should happen to these messages from now on?";
  const choice = await host.pickOne({ title, placeholder, items, active: items[0] });
  return choice?.linkFault === null ? askLinkFault(title, running, host) : choice?.linkFault;
}

async function askLinkFault(
  title: string,
  running: RunningCluster,
  host: Host,
): Promise<LinkFaultOptions | undefined> {
  const delay = await host.askText({
    title,
    prompt: "The extra delay in milliseconds: one number, or a range such as 200-800.",
    placeholder: "200-800",
    value: "",
    validate: (text) => {
      const reason = { kind: "badDelay", longest: maxLinkDelayMillis } as const;
      return validate(
        text,
        parseDelayRange(text) !== undefined,
        refusalText(reason, running.format),
      );
    },
    button: null,
  });
  const delayRange = delay && parseDelayRange(delay.text);
  if (delayRange === undefined) return undefined;
  const loss = await host.askText({
    title,
    prompt: "The percentage of messages that are lost.",
    placeholder: "20",
    value: "0",
    validate: (text) =>
      validate(text, parseLossPercent(text) !== undefined, "The number must be from 0 to 100."),
    button: null,
  });
  const lossRate = loss && parseLossPercent(loss.text);
  return lossRate === undefined ? undefined : { delay: delayRange, loss: lossRate };
}

function validate(text: string, isAcceptable: boolean, message: string): TextValidation {
  if (isAcceptable || text.trim() === "") return { isAcceptable, message: undefined };
  return { isAcceptable, message: { message, severity: "error" } };
}

/** Reads `200` or `200-800`; undefined for any other text. */
export function parseDelayRange(text: string): LinkFaultOptions["delay"] | undefined {
  const [, min, max = min] = /^\s*(\d{1,7})(?:\s*[-–]\s*(\d{1,7}))?\s*$/.exec(text) ?? [];
  if (min === undefined || max === undefined) return undefined;
  const delay = { min: Number(min), max: Number(max) };
  return delay.min <= delay.max && delay.max <= maxLinkDelayMillis ? delay : undefined;
}

/** Reads a number in per cent, and returns the share of messages that are lost, from 0 to 1. */
export function parseLossPercent(text: string): number | undefined {
  const [, digits] = /^(\d{1,3}) ?%?$/.exec(text.trim()) ?? [];
  const loss = Number(digits) / 100;
  return loss >= 0 && loss <= 1 ? loss : undefined;
}
