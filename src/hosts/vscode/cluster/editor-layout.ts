/** The argument of `vscode.setEditorLayout`, and the result of `vscode.getEditorLayout`. */
export interface EditorLayout {
  /** 0 for columns, 1 for rows. Each deeper level has the other orientation. */
  readonly orientation: 0 | 1;
  readonly groups: readonly LayoutGroup[];
}

interface LayoutGroup {
  /** VS Code reports pixels, and takes any numbers as proportions. */
  readonly size?: number;
  readonly groups?: readonly LayoutGroup[];
}

/** VS Code makes no group narrower than this. */
const minGroupWidth = 220;
/** The narrowest panel, and beside it a line with a short entry. */
const minSharedWidth = 690;
const panelShare = 0.52;

export interface EditorStackOptions {
  readonly count: number;
  /** The number of the panel's group, from 1. */
  readonly panelGroup: number;
  /** The width of all editors together, in pixels. */
  readonly width: number;
}

/**
 * Adds a stack of groups to the right of the user's own, or below them in a narrow window. The user's groups
 * keep their numbers, so no tab moves.
 */
export function withEditorStack(
  own: EditorLayout,
  { count, panelGroup, width }: EditorStackOptions,
): EditorLayout {
  const stack = Array.from({ length: count }, () => ({ size: 1 }));
  if (width < minSharedWidth) {
    const rows = withOrientation(own, 1).groups;
    return {
      orientation: 1,
      groups: [...scaled(rows, panelShare), ...scaled(stack, 1 - panelShare)],
    };
  }
  const columns = withOrientation(own, 0).groups;
  const ofPanel = firstGroups(columns, panelGroup).length - 1;
  const shared = Math.max(width - minGroupWidth * (columns.length - 1), 2 * minGroupWidth);
  const sized = columns.map((column, at) => {
    return { ...column, size: at === ofPanel ? shared * panelShare : minGroupWidth };
  });
  return {
    orientation: 0,
    groups: [...sized, { ...nested(stack), size: shared * (1 - panelShare) }],
  };
}

/** The same arrangement, described with this orientation at the top. */
export function withOrientation(layout: EditorLayout, orientation: 0 | 1): EditorLayout {
  if (layout.orientation === orientation) return layout;
  const [first, ...others] = layout.groups;
  const groups = others.length === 0 ? (first?.groups ?? [{}]) : [{ groups: layout.groups }];
  return { orientation, groups };
}

/** Leaves out all editor groups after the first `count`. */
export function firstGroups(groups: readonly LayoutGroup[], count: number): readonly LayoutGroup[] {
  return groups.flatMap((group, at) => {
    const left = count - groupCount(groups.slice(0, at));
    if (left <= 0) return [];
    const { groups: inner, ...size } = group;
    return inner === undefined ? group : { ...size, ...nested(firstGroups(inner, left)) };
  });
}

export function groupCount(groups: readonly LayoutGroup[]): number {
  return groups.reduce((sum, group) => sum + (group.groups ? groupCount(group.groups) : 1), 0);
}

export function totalSize(groups: readonly LayoutGroup[]): number {
  return groups.reduce((sum, { size = 1 }) => sum + size, 0);
}

function nested(groups: readonly LayoutGroup[]): LayoutGroup {
  return groupCount(groups) === 1 ? {} : { groups };
}

function scaled(groups: readonly LayoutGroup[], total: number): readonly LayoutGroup[] {
  const factor = total / totalSize(groups);
  return groups.map((group) => ({ ...group, size: (group.size ?? 1) * factor }));
}
