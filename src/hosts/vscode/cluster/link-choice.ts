import { l10n, type QuickPickItem } from "vscode";
import type { NodeId } from "../../../raft/index.ts";
import { disturbanceOf, linkName } from "../../../trace/index.ts";
import { pickOne } from "../ui/ask.ts";
import type { RunningCluster } from "../window/running-cluster.ts";

/** The link from one node to another, in this direction only. */
export interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** Both directions of a link, or only the given one if `isOneWay` is true. */
export function waysOf({
  from,
  to,
  isOneWay = false,
}: Link & { readonly isOneWay?: boolean }): readonly Link[] {
  const there = { from, to };
  return isOneWay ? [there] : [there, { from: to, to: from }];
}

export interface LinkChoice {
  readonly title: string;
  readonly running: RunningCluster;
  readonly among: (link: Link) => boolean;
  /** The label of a first item that stands for all links. Without it, there is no such item. */
  readonly all?: string;
}

interface LinkItem extends QuickPickItem {
  /** Null stands for all links. */
  readonly link: Link | null;
}

/** Asks the user which link is meant. Null stands for all links. */
export async function pickLink(choice: LinkChoice): Promise<Link | null | undefined> {
  const { title, running, among, all } = choice;
  const { cluster, words } = running;
  const ids = cluster.members.map(({ id }) => id);
  const pairs = ids.flatMap((from, at) => ids.slice(at + 1).map((to) => ({ from, to })));
  const items: readonly LinkItem[] = [
    ...(all === undefined ? [] : [{ label: all, link: null }]),
    ...pairs.filter(among).map((link) => ({
      label: `${words.nameOf(link.from)} – ${words.nameOf(link.to)}`,
      description: standingText(link, running),
      link,
    })),
  ];
  const placeholder = l10n.t("Which link?");
  return (await pickOne({ title, placeholder, items, active: items[0] }))?.link;
}

/** Tells whether a link is cut or disturbed. The text is empty if it is neither. */
function standingText({ from, to }: Link, { watch, words }: RunningCluster): string {
  const { view } = watch;
  const ways = waysOf({ from, to });
  const cut = ways.filter((way) => view.cutLinks.has(linkName(way.from, way.to)));
  const [only] = cut;
  if (cut.length === 2) return l10n.t("cut");
  if (only !== undefined) {
    return l10n.t("cut from {0} to {1}", words.nameOf(only.from), words.nameOf(only.to));
  }
  const isDisturbed = ways.some((way) => {
    const found = disturbanceOf(view, way.from, way.to);
    return found !== undefined && (found.delay.max > 0 || found.loss > 0);
  });
  return isDisturbed ? l10n.t("slow or lossy") : "";
}

/** Asks the user whether both directions of a link are meant, or only one. */
export async function pickWay({
  title,
  running: { words },
  link,
}: {
  readonly title: string;
  readonly running: RunningCluster;
  readonly link: Link;
}): Promise<readonly Link[] | undefined> {
  const both = waysOf(link);
  const items = [
    { label: l10n.t("Both ways"), ways: both },
    ...both.map((way) => ({
      label: l10n.t("Only from {0} to {1}", words.nameOf(way.from), words.nameOf(way.to)),
      ways: [way],
    })),
  ];
  const placeholder = l10n.t("Which direction?");
  return (await pickOne({ title, placeholder, items, active: items[0] }))?.ways;
}
