import {
  Range,
  tests as vscodeTests,
  type TestController,
  type TestItem,
  type TestRunRequest,
} from "vscode";
import { labPartOfTest, shortTestName } from "../lab-check/index.ts";
import { testsOfFile } from "./go-tests.ts";
import { goFilesOf, type StudentLab } from "./labs.ts";

/** A test function of a lab. */
export interface LabTest {
  readonly lab: StudentLab;
  readonly name: string;
  readonly item: TestItem;
}

/** The tests of all labs in the Test Explorer: the labs, their parts, and the tests of each part. */
export class TestTree {
  readonly controller: TestController = vscodeTests.createTestController(
    "raftLab.recording",
    "Raft Lab: Record",
  );
  #tests: readonly LabTest[] = [];

  /** All tests, in the order of their files. */
  get tests(): readonly LabTest[] {
    return this.#tests;
  }

  /** Our own short test of each Raft lab. It runs only from a seed, so the Test Explorer does not list it. */
  get shortTests(): readonly LabTest[] {
    const firsts = groupTestsBy(this.#tests, ({ lab }) => lab.folder).flatMap((tests) =>
      tests.slice(0, 1),
    );
    return firsts
      .filter(({ lab }) => lab.folder === lab.raftFolder)
      .map(({ lab, item: { uri } }) => {
        // A problem without a line of its own is shown at the top of the course's tests.
        const item = this.controller.createTestItem(
          `${lab.uri.toString()}#${shortTestName}`,
          shortTestName,
          uri,
        );
        item.range = new Range(0, 0, 0, 0);
        return { lab, name: shortTestName, item };
      });
  }

  /** Shows the tests of these labs, and no others. */
  async show(labs: readonly StudentLab[]): Promise<void> {
    const shown = await Promise.all(labs.map((lab) => this.#itemsOf(lab)));
    this.controller.items.replace(shown.map(({ item }) => item));
    this.#tests = shown.flatMap((each) => each.tests);
  }

  /** The tests of a request, for each lab: a lab is its own Go package, and one `go test` runs one package. */
  requested({ include, exclude = [] }: TestRunRequest): readonly (readonly LabTest[])[] {
    const isAmong = (items: readonly TestItem[], test: LabTest) =>
      items.some((item) => isWithin(test.item, item));
    const tests = this.#tests.filter((test) => {
      return (include === undefined || isAmong(include, test)) && !isAmong(exclude, test);
    });
    return groupTestsBy(tests, ({ lab }) => lab.folder);
  }

  dispose(): void {
    this.controller.dispose();
  }

  async #itemsOf(lab: StudentLab): Promise<{ item: TestItem; tests: readonly LabTest[] }> {
    const { controller } = this;
    const item = controller.createTestItem(lab.uri.toString(), lab.name, lab.uri);
    const found: LabTest[] = [];
    for (const { uri, text } of await goFilesOf(lab.uri, "_test.go")) {
      for (const { name, line, character } of testsOfFile(text)) {
        const test = controller.createTestItem(`${lab.uri.toString()}#${name}`, name, uri);
        test.range = new Range(line, character, line, character + name.length);
        this.#partOf(item, labPartOfTest(name)).children.add(test);
        found.push({ lab, name, item: test });
      }
    }
    return { item, tests: found };
  }

  /** The item above the tests of a part. Tests without a part stand directly below the lab's item. */
  #partOf(lab: TestItem, part: string): TestItem {
    if (part === "") return lab;
    const id = `${lab.id}#${part}`;
    const known = lab.children.get(id);
    if (known !== undefined) return known;
    const item = this.controller.createTestItem(id, `Part ${part}`, lab.uri);
    lab.children.add(item);
    return item;
  }
}

function isWithin(item: TestItem, above: TestItem): boolean {
  if (item.id === above.id) return true;
  return item.parent !== undefined && isWithin(item.parent, above);
}

/** Groups the tests by their key, and keeps their order. */
export function groupTestsBy(
  tests: readonly LabTest[],
  keyOf: (test: LabTest) => string,
): readonly (readonly LabTest[])[] {
  return [...Map.groupBy(tests, keyOf).values()];
}
