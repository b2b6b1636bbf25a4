import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import * as v from "valibot";
import { labQuestions } from "../../../../../src/features/teaching/report/index.ts";
import { withTypedAnswer } from "../../../../../src/features/teaching/web/lab/page-lab-state.ts";
import {
  labLimits,
  newLab,
  serializeLab,
} from "../../../../../src/features/teaching/web/lab/stored-lab.ts";
import { findAxeViolations } from "../../../../panel/axe.ts";
import { addressOf, origins, siteFolder, visitor } from "../../../../panel/web/site.ts";
import { repeatedTestOptions } from "../../../../support/case-count.ts";
import { answersFileText } from "../../support/practice-class.ts";
import { LabStudent } from "./lab-student.ts";
import { asksBeforeLeaving, chooseInMenu, drop, raftLab } from "./page-actions.ts";

const steps = ["leader", "crash", "majority", "entries", "agree"];
const phone = { viewport: { width: 390, height: 740 }, hasTouch: true, isMobile: true };
const labAddress = `${addressOf("server")}#lab=1`;

async function newStudent(context: TestContext, address = labAddress): Promise<LabStudent> {
  const student = new LabStudent(await (await visitor(context))(address));
  await student.step("leader", "done").waitFor();
  return student;
}

const marksSchema = v.object({
  submissions: v.array(v.object({ points: v.nullable(v.number()) })),
  likenesses: v.array(v.object({ folders: v.array(v.string()) })),
});

async function marksOf(classFolder: string, ...more: readonly string[]) {
  const [folder, out] = [join(siteFolder, classFolder), join(siteFolder, `${classFolder}.json`)];
  await raftLab("mark", folder, "--out", out, ...more);
  const { submissions, likenesses } = v.parse(marksSchema, JSON.parse(await readFile(out, "utf8")));
  return {
    points: submissions.map(({ points }) => points),
    copies: likenesses.map(({ folders }) => folders),
  };
}

async function continueFrom({ tab }: LabStudent, report: string): Promise<void> {
  await drop(tab, "lab-report.html", report);
  await tab.page.getByRole("button", { name: "Continue This Lab" }).click();
}

for (const origin of origins) {
  const title = `from a ${origin}, the ready-made lab outlasts a reload, and its report gets all points`;
  test(title, repeatedTestOptions(origin === "server"), async (context) => {
    const looks = origin === "server" ? phone : {};
    const tab = await (await visitor(context, { isNew: true, ...looks }))(addressOf(origin));
    const [student, { page }] = [new LabStudent(tab), tab];
    const isLoaded = () => page.evaluate(() => document.head.querySelector("script") !== null);
    assert.equal(await isLoaded(), false);
    await page.getByRole("button", { name: "Do the lab" }).click();
    for (const id of steps) {
      await student.finish(id);
      await student.answer(id, `About ${id}: <b>&\nmore`);
      if (id !== "majority") continue;
      await page.reload();
      await student.step("majority", "done").waitFor();
      assert.deepEqual(await student.doneSteps(), steps.slice(0, 3));
    }
    assert.equal(await isLoaded(), true);
    const logs = page.getByRole("group", { name: /^\.log of/ });
    assert.equal(await logs.filter({ hasText: '"command": {"x": 1}}' }).count(), 3);
    assert.match(
      await page.getByRole("group", { name: ".storage of node1" }).innerText(),
      /^\{"term": \d+, "voted_for"/,
    );
    for (const sheet of ["Files", "Output", "Report"] as const) {
      await student.show(sheet);
      assert.deepEqual(await findAxeViolations(page, "dark"), [], sheet);
      assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), sheet);
    }
    const report = await student.handIn(origin, "Anna Berg");
    await student.step("report", "done").waitFor();
    assert.match(report, /simulat/);
    assert.match(report, /<svg|data:image\/svg/);
    const sheet = join(siteFolder, `${origin}.csv`);
    assert.deepEqual(await marksOf(origin, "--answers", sheet), { points: [10], copies: [] });
    const answers = await readFile(sheet, "utf8");
    for (const id of steps) assert(answers.includes(`About ${id}: <b>&`), id);

    await page.getByLabel("Student number").fill("12");
    await student.list.getByText("The report is out of date").waitFor();
    await page.locator("textarea").last().fill("Another thought");
    const [chooser] = await Promise.all([
      page.waitForEvent("filechooser"),
      chooseInMenu(page, "Load My Answers…"),
    ]);
    await chooser.setFiles(join(siteFolder, origin, "Anna Berg", "lab-report.html"));
    await page.getByRole("button", { name: "Continue This Lab" }).click();
    await page.getByRole("button", { name: "Use the Report's Answers" }).click();
    await page.getByText("Your report is loaded.").waitFor();
    await student.show("Report");
    assert.match(await page.locator("textarea").last().inputValue(), /^About agree/);

    const other = await newStudent(context);
    await continueFrom(other, report);
    await other.step("entries", "done").waitFor();
    assert.deepEqual(await other.doneSteps(), steps);
    await other.show("Report");
    assert.equal(
      await other.tab.page.getByLabel("Name", { exact: true }).inputValue(),
      "Anna Berg",
    );
    assert.equal(
      await other.tab.page.locator("textarea").first().inputValue(),
      "About leader: <b>&\nmore",
    );
  });
}

test("a teacher's lab that is half done gets the points of its list, and only a copy is flagged", async (context) => {
  const task = join(siteFolder, "half.jsonc");
  const asked = {
    points: { leader: 1, crash: 2, entries: 4 },
    questions: ["Why  <i>?"],
    practice: { questions: { election: 3 } },
  };
  await writeFile(task, JSON.stringify(asked));
  assert.match(
    await raftLab("page", "--task", task, "--out", join(siteFolder, "half.html")),
    /^\S+ is written/,
  );
  const address = addressOf("server", "half.html");
  const [anna, ben, copier] = await Promise.all([1, 2, 3].map(() => newStudent(context, address)));
  assert(anna && ben && copier);
  await anna.finish("crash");
  await drop(anna.tab, "raft-practice.json", answersFileText("Anna Berg"));
  await anna.tab.page.getByRole("button", { name: "Back to Your Lab" }).click();
  await anna.list.getByText("6 of 10 points for the task in this page.").waitFor();
  await anna.show("Report");
  await anna.tab.page.getByLabel("Why <i>?").fill("Because.");
  const report = await anna.handIn("half", "Anna Berg");
  assert.match(report, /Because\./);
  await ben.handIn("half", "Ben Cole");
  await continueFrom(ben, report);
  await ben.tab.page.getByText("The file has the answers of Anna Berg").waitFor();
  await copier.finish("crash");
  await continueFrom(copier, report);
  await copier.tab.page.getByRole("button", { name: "Use the Report's Cluster" }).click();
  await copier.tab.page.getByText("Your report is loaded.").waitFor();
  await copier.step("crash", "done").waitFor();
  await copier.finish("entries");
  await copier.handIn("half", "Cem Dunn");
  assert.deepEqual(await marksOf("half", "--task", task), {
    points: [6, 1, 10],
    copies: [["Anna Berg", "Cem Dunn"]],
  });
});

test("a branch and a simulation from a link tick no step", async (context) => {
  const student = await newStudent(context);
  const { page, panel } = student.tab;
  await page.evaluate(() => (location.hash = "seed=7&nodes=3&do=9000:crash:n1,19000:pause&at=end"));
  await panel.locator(".ring .is-down").waitFor();
  assert.equal(await page.locator(".list-place").isVisible(), false);
  await page.getByRole("button", { name: "Your Lab" }).click();
  await panel.locator(".ring .is-leader").click();
  await page.keyboard.press("h");
  await student.list.getByText("Nothing that you do in Branch 1").waitFor();
  await panel.locator(".ring .is-leader").click();
  await page.keyboard.press("x");
  await panel.locator(".ring .is-down").waitFor();
  await student.list.getByRole("button", { name: "Back to Your Cluster" }).click();
  await panel.locator(".ring .is-down").waitFor({ state: "detached" });
  assert.deepEqual(await student.doneSteps(), ["leader"]);
});

test("a second tab takes the lab over and loses nothing, and Remove My Answers removes it", async (context) => {
  const open = await visitor(context);
  const first = new LabStudent(await open(labAddress));
  await first.answer("leader", "From the first tab");
  const second = new LabStudent(await open(labAddress));
  await second.finish("crash");
  await first.list.getByRole("button", { name: "Continue Here" }).click();
  await second.list.getByText("Your lab goes on in another tab.").waitFor();
  await first.step("crash", "done").waitFor();
  await first.show("Report");
  const { page } = first.tab;
  assert.equal(await page.locator("textarea").first().inputValue(), "From the first tab");

  await chooseInMenu(page, "Remove My Answers…");
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  await first.step("crash", "open").waitFor();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /first tab|crash/);
});

test("Start Over keeps the answers, and asks whether they still hold", async (context) => {
  const student = await newStudent(context);
  await student.answer("leader", "node1");
  await chooseInMenu(student.tab.page, "Start Over…");
  await student.tab.page.getByRole("dialog").getByRole("button", { name: "Start Over" }).click();
  await student.list.getByRole("button", { name: "Keep This Answer" }).click();
  await student.show("Report");
  assert.equal(await student.tab.page.locator("textarea").first().inputValue(), "node1");
  assert.equal(await student.tab.page.getByRole("button", { name: "Keep This Answer" }).count(), 0);
});

test("a browser that refuses to store is named at once, and an unreadable lab is kept", async (context) => {
  const { page } = await (await visitor(context))(addressOf("server"));
  const key = "raftLab.practice.answers.lab";
  await page.evaluate((name) => localStorage.setItem(name, '{"version": 2}'), key);
  await page.getByRole("button", { name: "Your Lab" }).click();
  await page.getByText("The lab in this browser cannot be read").waitFor();
  assert.match(
    await page.evaluate(() => JSON.stringify(localStorage)),
    /lab\.bak \d+":"\{\\"version\\": 2/,
  );

  const blocked = await (await visitor(context))(addressOf("server"));
  await blocked.page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await blocked.page.getByRole("button", { name: "Your Lab" }).click();
  await blocked.page.getByRole("alert").filter({ hasText: "cannot store your lab" }).waitFor();
  assert.equal(await asksBeforeLeaving(blocked), true);
});

test("a report whose download is forbidden does not count as written", async (context) => {
  const frame = `<iframe src="${labAddress}" width="1100" height="700" sandbox="allow-scripts allow-same-origin"></iframe>`;
  await writeFile(join(siteFolder, "framed.html"), `<link rel="icon" href="data:,">${frame}`);
  const open = await visitor(context);
  await (await open(addressOf("server"))).page.close();
  const { page } = await open(addressOf("server", "framed.html"));
  const framed = page.frameLocator("iframe");
  await framed.getByRole("button", { name: "Report", exact: true }).click();
  await framed.getByLabel("Name", { exact: true }).fill("Anna Berg");
  await framed.getByRole("button", { name: "Download lab-report.html" }).click();
  await framed.getByText("lab-report.html was not downloaded, because").waitFor();
  assert.match(await page.evaluate(() => JSON.stringify(localStorage)), /"report\\":null/);
});

test("a lab follows the teacher's changes of the task, and leaves no copy behind", async (context) => {
  const task = join(siteFolder, "changing.jsonc");
  const publish = async (entries: number) => {
    await writeFile(task, JSON.stringify({ entries, points: { leader: 1, entries: 1 } }));
    await raftLab("page", "--task", task, "--out", join(siteFolder, "changing.html"), "--force");
  };
  await publish(1);
  const student = await newStudent(context, addressOf("server", "changing.html"));
  const { page } = student.tab;
  for (const entries of [2, 1]) {
    await student.answer("leader", `Before the task with ${entries}`);
    await publish(entries);
    await page.reload();
    await student.show("Report");
    assert.equal(
      await page.locator("textarea").first().inputValue(),
      `Before the task with ${entries}`,
    );
  }
  const keys = await page.evaluate(() => Object.keys(localStorage));
  assert.equal(keys.filter((key) => key.endsWith(".lab")).length, 1);
});

test("a cluster beyond the limits costs no answer", async (context) => {
  const { page } = await (await visitor(context))(addressOf("server"));
  const lab = withTypedAnswer(
    newLab(3),
    labQuestions()["leader"] ?? assert.fail(),
    "Its timer ran out.",
  );
  const late = { time: labLimits.millis + 1, stepsAtTime: 0, action: { kind: "pause" } } as const;
  const text = serializeLab({ ...lab, cluster: { ...lab.cluster, actions: [late] } });
  await page.evaluate((value) => localStorage.setItem("raftLab.practice.answers.lab", value), text);
  await page.getByRole("button", { name: "Your Lab" }).click();
  await page.getByText("Your cluster is too large to continue").waitFor();
  await page.getByRole("button", { name: "Report", exact: true }).click();
  assert.equal(await page.locator("textarea").first().inputValue(), "Its timer ran out.");
});
