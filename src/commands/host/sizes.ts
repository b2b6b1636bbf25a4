import type { Host } from "./host.ts";
import type { PickItem } from "./prompts.ts";

/** The sizes that a cluster can have. */
export const clusterSizes: readonly number[] = [1, 2, 3, 4, 5, 6, 7, 8, 9];

const commonSizes: readonly number[] = [3, 5];

export interface SizeItem extends PickItem {
  readonly size: number;
}

interface SizeQuestion {
  readonly title: string;
  readonly placeholder: string;
  /** The size that Enter chooses. It is in the first list, even if it is not a common one. */
  readonly preferred: unknown;
  /** Further items at the end of the first list. */
  readonly extras?: readonly SizeItem[];
}

/** Asks for the size of a new cluster. The uncommon sizes are behind "Other…". */
export async function pickSize(
  { preferred, extras = [], ...texts }: SizeQuestion,
  host: Pick<Host, "pickOne">,
): Promise<SizeItem | undefined> {
  const all = clusterSizes.map((size) => {
    return { label: formatNodeCount(size), description: faultToleranceText(size), size };
  });
  const active = all.find(({ size }) => size === preferred);
  const common = all.filter((item) => item === active || commonSizes.includes(item.size));
  const other = { label: "Other…", description: "any size from 1 to 9", size: null };
  const items = [...common, other, ...extras];
  const exactMatch = (text: string) =>
    all.find(({ size, label }) => text.startsWith(String(size)) && label.startsWith(text));
  const chosen = await host.pickOne<SizeItem | typeof other>({
    ...texts,
    items,
    active,
    exactMatch,
  });
  return chosen?.size === null
    ? await host.pickOne({ ...texts, items: all, active, exactMatch })
    : chosen;
}

export function formatNodeCount(count: number): string {
  return count === 1 ? "1 node" : `${count} nodes`;
}

/** Tells how many crashes a cluster survives: a majority must be up (§5.1). */
function faultToleranceText(size: number): string {
  const crashes = Math.floor((size - 1) / 2);
  if (crashes === 0) return "cannot survive a crash";
  return crashes === 1 ? "survives 1 crashed node" : `survives ${crashes} crashed nodes`;
}
