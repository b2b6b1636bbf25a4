import assert from "node:assert/strict";
import { test } from "node:test";
import { breakpoints } from "../../../../src/views/panel/drawing/sizes.ts";
import {
  logTableDimensions,
  logTableHeight,
} from "../../../../src/views/panel/log-table/dimensions.ts";
import {
  computePageLayout,
  type PageLayoutOptions,
} from "../../../../src/views/panel/page-layout.ts";

// The room that the page has for its bands. test/panel/bands.test.ts measures the real page.

function layoutOf(
  nodes: number,
  width: number,
  height: number,
  more: Partial<PageLayoutOptions> = {},
) {
  const headHeight = width < breakpoints.oneRow ? 138 : 92;
  const plain = {
    showsDetails: false,
    isStoryRaised: false,
    kind: "ours",
    hasChapters: false,
  } as const;
  return computePageLayout({
    nodes,
    width,
    height,
    headHeight,
    buttonHeight: 26,
    ...plain,
    ...more,
  });
}

function scrolls(nodes: number, width: number, height: number): boolean {
  const { logsHeight, rowSize } = layoutOf(nodes, width, height);
  return logsHeight < logTableHeight(logTableDimensions({ rowSize }), nodes);
}

test("up to nine nodes have a picture, their logs, a story and a player at every size", () => {
  for (let nodes = 1; nodes <= 9; nodes++) {
    for (let width = 300; width <= 1600; width += 20) {
      for (let height = 200; height <= 900; height += 20) {
        for (const showsDetails of [false, true]) {
          const layout = layoutOf(nodes, width, height, { showsDetails });
          const { hasPicture, hasLogs, story, timeline, logsHeight } = layout;
          const hasAll = hasPicture && hasLogs && story !== "none" && timeline !== undefined;
          assert(hasAll && logsHeight > 0, `${nodes} in ${width} × ${height}`);
        }
      }
    }
  }
});

test("the logs stand beside the picture from 1,000 px on, and in a low page from 580 px on", () => {
  const of = (width: number, height: number) => layoutOf(5, width, height).arrangement;
  assert.deepEqual(
    [of(999, 800), of(1000, 800), of(579, 335), of(580, 335)],
    ["stacked", "beside", "stacked", "beside"],
  );
});

test("before the picture falls below a third, the rows get lower, and then they scroll", () => {
  const rows = (height: number) => `${layoutOf(9, 373, height).rowSize} ${scrolls(9, 373, height)}`;
  assert.deepEqual([800, 700, 600].map(rows), ["normal false", "low false", "low true"]);
});

test("a picture that the player would cover gets lower, and then takes the room of the timeline", () => {
  // Head and player take 201 px.
  const heights = [331, 330, 285, 284, 253, 252];
  assert.deepEqual(
    heights.map((height) => layoutOf(3, 400, height).lowPicture),
    [
      undefined,
      { height: 129, takesTimelineRoom: false },
      { height: 84, takesTimelineRoom: false },
      { height: 115, takesTimelineRoom: true },
      { height: 84, takesTimelineRoom: true },
      undefined,
    ],
  );
});

test("a low page keeps the usual picture for more than three nodes, and the timeline for Details", () => {
  const isLow = (nodes: number, showsDetails: boolean) =>
    layoutOf(nodes, 400, 284, { showsDetails }).lowPicture !== undefined;
  assert.deepEqual([isLow(3, false), isLow(4, false), isLow(3, true)], [true, false, false]);
});

test("rows that scroll are not cut through", () => {
  const { top, row } = logTableDimensions({ rowSize: "low" });
  for (let height = 400; height < 640; height += 7)
    assert.equal((layoutOf(9, 373, height).logsHeight - top) % row, 0);
});

test("a raised story has at least 136 px, and leaves the logs as they are", () => {
  const [low, raised] = [layoutOf(3, 373, 676), layoutOf(3, 373, 676, { isStoryRaised: true })];
  assert.deepEqual([low.story, raised.story, raised.logsHeight], ["low", "high", low.logsHeight]);
  assert(raised.storyHeight >= 136 && low.canRaiseStory && raised.canRaiseStory);
});

test("a story that has room for everything cannot be raised", () => {
  const layout = layoutOf(5, 1270, 800);
  assert.deepEqual([layout.story, layout.canRaiseStory], ["high", false]);
  assert.deepEqual(layoutOf(5, 1270, 800, { isStoryRaised: true }), layout);
});

test("only Details has lanes and a column for the selection, and the lanes go before the picture does", () => {
  const of = (width: number, height: number, showsDetails: boolean) => {
    const { arrangement, timeline } = layoutOf(5, width, height, { showsDetails });
    return `${arrangement} ${timeline}`;
  };
  assert.deepEqual(
    [of(1600, 830, false), of(1280, 830, true), of(1279, 830, true), of(560, 620, true)],
    ["beside slim", "columns lanes", "beside lanes", "stacked bar"],
  );
});

test("a played log keeps its lanes at every width, even at the cost of the picture", () => {
  for (const width of [400, 560, 800, 1400])
    assert.equal(layoutOf(3, width, 460, { kind: "log" }).timeline, "lanes");
  assert.equal(layoutOf(3, 400, 460, { kind: "log" }).hasPicture, false);
});

test("a played log gives up its lanes before they would cover the rows", () => {
  const timelines = [447, 446].map((height) => layoutOf(3, 400, height, { kind: "log" }).timeline);
  assert.deepEqual(timelines, ["lanes", "bar"]);
});

test("more nodes than a ring can hold have only their rows", () => {
  assert.deepEqual(
    [31, 32].map((nodes) => layoutOf(nodes, 1400, 800).hasPicture),
    [true, false],
  );
});

test("the debugging layout has the prints beside the variables, and gives up the picture before them", () => {
  const of = (nodes: number, width: number, height: number) => {
    const layout = layoutOf(nodes, width, height, { kind: "debugged", showsDetails: true });
    assert(layout.storyHeight >= 130 || layout.arrangement === "columns");
    return `${layout.arrangement} ${layout.hasPicture} ${layout.timeline}`;
  };
  assert.deepEqual(
    [of(3, 1400, 800), of(3, 1000, 820), of(5, 640, 600), of(3, 460, 540), of(5, 460, 400)],
    [
      "columns true lanes",
      "quarters true lanes",
      "quarters true bar",
      "quarters false bar",
      "quarters false bar",
    ],
  );
});

test("a lesson or a beat shows only what it speaks of, at any size", () => {
  for (const nodes of [3, 5, 12]) {
    for (const width of [390, 710, 1400]) {
      const of = (kind: PageLayoutOptions["kind"]) => {
        const { hasPicture, hasLogs, story, timeline } = layoutOf(nodes, width, 800, { kind });
        return [hasPicture, hasLogs, story, timeline];
      };
      assert.deepEqual(of("picture"), [true, false, "none", undefined]);
      assert.deepEqual(of("logs"), [false, true, "none", undefined]);
      assert.deepEqual(of("pictureAndLogs"), [true, true, "none", undefined]);
      assert.deepEqual(of("pictureAndLanes"), [true, false, "none", "lanes"]);
    }
  }
});

test("in half an editor, a lesson keeps its picture beside its whole logs, whatever height its text leaves", () => {
  for (const nodes of [3, 4, 5]) {
    for (let height = 300; height <= 400; height += 20) {
      const { arrangement, rowSize } = layoutOf(nodes, 666, height, { kind: "pictureAndLogs" });
      assert.deepEqual([arrangement, rowSize], ["beside", "tall"], `${nodes} nodes in ${height}`);
    }
  }
});

test("a slide has the picture and the logs, and no story", () => {
  for (const [width, height, wanted] of [
    [960, 480, "beside"],
    [1400, 800, "beside"],
    [390, 700, "stacked"],
  ] as const) {
    const { arrangement, story, canRaiseStory } = layoutOf(5, width, height, { kind: "slide" });
    assert.deepEqual([arrangement, story, canRaiseStory], [wanted, "none", false]);
  }
});

test("a lesson magnifies its logs only where they have the width and the height", () => {
  const scaleOf = (kind: "logs" | "pictureAndLogs", width: number, height = 600) =>
    layoutOf(5, width, height, { kind }).maxLogsScale;
  assert.deepEqual(
    [879, 880, 1099, 1100].map((width) => scaleOf("logs", width)),
    [1, 1.25, 1.25, 1.5],
  );
  assert.deepEqual(
    [999, 1000].map((width) => scaleOf("pictureAndLogs", width)),
    [1, 1.2],
  );
  assert.deepEqual(
    [336, 337, 385, 386].map((height) => scaleOf("logs", 1100, height)),
    [1, 1.25, 1.25, 1.5],
  );
});

test("a tall panel gives its spare height to the story, once that can hold a raised one", () => {
  const storyAt = (height: number) => layoutOf(3, 718, height).storyHeight;
  assert.deepEqual([783, 784, 900, 1400].map(storyAt), [50, 136, 252, 320]);
});
