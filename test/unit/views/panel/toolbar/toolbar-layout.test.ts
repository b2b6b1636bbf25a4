import assert from "node:assert/strict";
import { test } from "node:test";
import type { PanelPicture, Selection } from "../../../../../src/views/panel/protocol/protocol.ts";
import { selectionTools } from "../../../../../src/views/panel/toolbar/selection-tools.ts";
import { toolbarLayout } from "../../../../../src/views/panel/toolbar/toolbar-layout.ts";
import { toolsOf, type Tool } from "../../../../../src/views/panel/toolbar/toolbar-tools.ts";
import { node, picture } from "../pictures.ts";

const live = picture([node("n1"), node("n2"), node("n3")]);
const crashed = (id: string) => node(id, { life: "crashed" });
const widths = [300, 373, 420, 640, 900, 1300];

function layoutOf(
  shown: PanelPicture,
  width: number,
  showsDetails = false,
  selection: Selection | null = null,
) {
  const tools = toolsOf(shown, selection, selectionTools(selection, shown));
  const textWidth = (text: string) => 6 * text.length;
  return toolbarLayout(tools, {
    width,
    takenWidth: 45,
    hasActionsBand: true,
    showsDetails,
    textWidth,
  });
}

function labelsOf(buttons: readonly Tool[]): string {
  return buttons.map(({ label, icon }) => (label === "" ? `(${icon})` : label)).join(", ");
}

function commandsOf(tools: readonly Tool[]): readonly string[] {
  return tools.map(({ command }) => command);
}

test("by default, the bands have the buttons of the lab, and the menu has the rest", () => {
  for (const width of [373, 1200]) {
    const { client, actions, player, menu } = layoutOf(live, width);
    assert.deepEqual([client, actions, player].map(labelsOf), [
      "Submit, Log Files",
      "Crash…, Partition…, Restart…",
      "Pause, Step Back, Step, 1×",
    ]);
    assert.deepEqual(commandsOf(menu.flat()), [
      "readValue",
      "addNode",
      "followAccounts",
      "writeReport",
      "saveRun",
      "startCluster",
      "stopCluster",
    ]);
  }
});

test("a button that would not ask names its node", () => {
  const actionsOf = (...nodes: PanelPicture["nodes"]) => layoutOf({ ...live, nodes }, 900).actions;
  const oneDown = actionsOf(node("n1"), crashed("n2"), node("n3"));
  assert.equal(labelsOf(oneDown), "Crash…, Partition…, Restart node2");
  assert.deepEqual(
    oneDown.map(({ target }) => target),
    [undefined, undefined, { node: "n2" }],
  );
  assert.equal(
    labelsOf(actionsOf(node("n1"), crashed("n2"), crashed("n3"))),
    "Crash node1, Partition…, Restart…",
  );
});

test("the buttons of the selection take the place of the cluster's, and the menu gets those that do not fit", () => {
  const ofNode = layoutOf(live, 373, false, { kind: "node", node: "n2" });
  assert.equal(labelsOf(ofNode.actions), "Crash, Isolate, Submit Here");
  assert(ofNode.actions.every(({ target }) => target?.node === "n2"));
  assert(commandsOf(ofNode.menu.flat()).includes("partition"));
  const link = { kind: "link", from: "n1", to: "n2" } as const;
  const [narrow, wide] = [layoutOf(live, 373, false, link), layoutOf(live, 1300, false, link)];
  assert.deepEqual([narrow.hasMoreActions, wide.hasMoreActions], [true, false]);
  assert.equal(labelsOf([...narrow.actions, ...(narrow.menu[0] ?? [])]), labelsOf(wide.actions));
});

test("a selection does not hide Restart while another node is down", () => {
  const oneDown = { ...live, nodes: [node("n1"), crashed("n2"), node("n3")] };
  const buttonsOf = (shown: PanelPicture, width: number, selected: string) => {
    const { actions, restart } = layoutOf(shown, width, false, { kind: "node", node: selected });
    return labelsOf([...actions, ...restart]);
  };
  assert.equal(buttonsOf(oneDown, 525, "n3"), "Crash, Isolate, Submit Here, Restart node2");
  assert.equal(buttonsOf(oneDown, 340, "n3"), "Crash, Isolate, Submit Here, (debug-restart)");
  assert.equal(buttonsOf(oneDown, 315, "n3"), "Crash, Isolate, Restart node2");
  assert.equal(buttonsOf(oneDown, 270, "n3"), "Crash, Isolate, (debug-restart)");
  assert.equal(buttonsOf(oneDown, 525, "n2"), "Restart, Isolate, Submit Here");
  assert.equal(buttonsOf(live, 525, "n3"), "Crash, Isolate, Submit Here");
  assert.deepEqual(layoutOf(oneDown, 525).restart, []);
});

test("Restart becomes an icon before it leaves a narrow row", () => {
  const oneDown = { ...live, nodes: [node("n1"), crashed("n2"), node("n3")] };
  const actionsAt = (width: number) => labelsOf(layoutOf(oneDown, width).actions);
  assert.equal(actionsAt(373), "Crash…, Partition…, Restart node2");
  assert.equal(actionsAt(221), "Crash…, Partition…, (debug-restart)");
});

test("the menu of a narrow panel is short, until Details adds every other tool", () => {
  assert(layoutOf(live, 260).menu.flat().length <= 10);
  const { client, actions, player, menu } = layoutOf(live, 260, true);
  const enabled = (tools: readonly Tool[]) =>
    new Set(commandsOf(tools.filter(({ isEnabled }) => isEnabled)));
  const { cluster, time, bookmarks, files, run } = toolsOf(live, null, undefined);
  assert.deepEqual(
    enabled([client, actions, player, ...menu].flat()),
    enabled([cluster, time, bookmarks, files, run].flat()),
  );
});

test("in a panel that is zoomed in, the steps are icons, and Pause keeps its word", () => {
  assert.equal(
    labelsOf(layoutOf(live, 300).player),
    "Pause, (debug-step-back), (debug-step-over), 1×",
  );
  assert.equal(labelsOf(layoutOf(live, 220).player), "Pause, (debug-step-back), (debug-step-over)");
});

test("no crash, pause, step or visit to the past moves a button of the player, or one before Restart", () => {
  const changes: readonly Partial<PanelPicture>[] = [
    { nodes: [node("n1"), crashed("n2"), node("n3")] },
    { nodes: [crashed("n1"), crashed("n2"), crashed("n3")] },
    { source: { ...live.source, state: "paused" } },
    { source: { ...live.source, isStepping: true } },
    { clock: { ...live.clock, position: "past" } },
  ];
  const places = (shown: PanelPicture) =>
    widths.flatMap((width) =>
      [false, true].map((showsDetails) => {
        const { client, actions, player } = layoutOf(shown, width, showsDetails);
        return [labelsOf(client), labelsOf(actions.slice(0, 2)), commandsOf(player)];
      }),
    );
  for (const change of changes) assert.deepEqual(places({ ...live, ...change }), places(live));
});

test("Details adds its buttons after the others", () => {
  for (const width of widths) {
    const [calm, detailed] = [layoutOf(live, width), layoutOf(live, width, true)];
    assert.deepEqual(detailed.actions.slice(0, calm.actions.length), calm.actions);
    assert.deepEqual(detailed.player.slice(0, calm.player.length), calm.player);
  }
  assert(commandsOf(layoutOf(live, 900, true).player).includes("previousEvent"));
});

test("Heal is offered while anything is cut, slow or lossy at the moment shown, also in the past", () => {
  const hasHeal = (more: Partial<PanelPicture>) =>
    toolsOf({ ...live, ...more }, null, undefined).heal !== undefined;
  const cutLinks = [{ from: "n1", to: "n2" }];
  const fault = { from: null, to: null, delay: { min: 0, max: 0 }, loss: 0 };
  assert(
    hasHeal({ cutLinks }) && hasHeal({ cutLinks, clock: { ...live.clock, position: "past" } }),
  );
  assert(hasHeal({ disturbances: [{ ...fault, loss: 0.5 }] }));
  assert(hasHeal({ disturbances: [{ ...fault, delay: { min: 5, max: 5 } }] }));
  assert(!hasHeal({}) && !hasHeal({ disturbances: [fault] }));
  assert(!hasHeal({ cutLinks, source: { ...live.source, state: "ended" } }));
});

test("Restart leaves a narrow row while all nodes run", () => {
  assert.equal(labelsOf(layoutOf(live, 221).actions), "Crash…, Partition…");
});
