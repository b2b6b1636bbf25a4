import { findLinkFault, linkName, type DirectedLink } from "../../trace/index.ts";
import type { Host } from "../host/host.ts";
import type { PickItem } from "../host/prompts.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";

/** Both directions of a link, or only the given one if `isOneWay` is true. */
export function linkDirections({
  from,
  to,
  isOneWay = false,
}: DirectedLink & { readonly isOneWay?: boolean }): readonly DirectedLink[] {
  const there = { from, to };
  return isOneWay ? [there] : [there, { from: to, to: from }];
}

export interface PickLinkOptions {
  readonly title: string;
  readonly running: RunningCluster;
  readonly among: (link: DirectedLink) => boolean;
  /** The label of a first item that stands for all links. Without it, there is no such item. */
  readonly all?: string;
}

interface LinkItem extends PickItem {
  /** Null stands for all links. */
  readonly link: DirectedLink | null;
}

/** Asks the user which link is meant. Null stands for all links. */
export async function pickLink(
  choice: PickLinkOptions,
  host: Host,
): Promise<DirectedLink | null | undefined> {
  const { title, running, among, all } = choice;
  const { cluster, format } = running;
  const ids = cluster.members.map(({ id }) => id);
  const pairs = ids.flatMap((from, at) => ids.slice(at + 1).map((to) => ({ from, to })));
  const items: readonly LinkItem[] = [
    ...(all === undefined ? [] : [{ label: all, link: null }]),
    ...pairs.filter(among).map((link) => ({
      label: `${format.nameOf(link.from)} – ${format.nameOf(link.to)}`,
      description: statusText(link, running),
      link,
    })),
  ];
  const placeholder = "Which link?";
  return (await host.pickOne({ title, placeholder, items, active: items[0] }))?.link;
}

/** Tells whether a link is cut or disturbed. The text is empty if it is neither. */
function statusText({ from, to }: DirectedLink, { watch, format }: RunningCluster): string {
  const { view } = watch;
  const directions = linkDirections({ from, to });
  const cut = directions.filter((direction) =>
    view.cutLinks.has(linkName(direction.from, direction.to)),
  );
  const [only] = cut;
  if (cut.length === 2) return "cut";
  if (only !== undefined) {
    return `cut from ${format.nameOf(only.from)} to ${format.nameOf(only.to)}`;
  }
  const hasLinkFault = directions.some((direction) => {
    const found = findLinkFault(view, direction.from, direction.to);
    return found !== undefined && (found.delay.max > 0 || found.loss > 0);
  });
  return hasLinkFault ? "slow or lossy" : "";
}

/** Asks the user whether both directions of a link are meant, or only one. */
export async function pickLinkDirection(
  {
    title,
    running: { format },
    link,
  }: {
    readonly title: string;
    readonly running: RunningCluster;
    readonly link: DirectedLink;
  },
  host: Host,
): Promise<readonly DirectedLink[] | undefined> {
  const both = linkDirections(link);
  const items = [
    { label: "Both ways", ways: both },
    ...both.map((direction) => ({
      label: `Only from ${format.nameOf(direction.from)} to ${format.nameOf(direction.to)}`,
      ways: [direction],
    })),
  ];
  const placeholder = "Which direction?";
  return (await host.pickOne({ title, placeholder, items, active: items[0] }))?.ways;
}
