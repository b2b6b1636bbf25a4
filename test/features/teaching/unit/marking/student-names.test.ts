import assert from "node:assert/strict";
import { test } from "node:test";
import {
  extractStudentNames,
  parseGradescopeNames,
} from "../../../../../src/features/teaching/marking/student-names.ts";

function people(...names: readonly string[]): readonly string[] {
  return [...extractStudentNames(names).values()];
}

test("names of people are told by what course sites call their folders", () => {
  assert.deepEqual(
    people(
      "Zoë van der Berg_12345_assignsubmission_file_",
      "itozoe_1201_88001_lab4.zip",
      "itozoe_LATE_1201_88001_lab4-1.zip",
      "My Lab.zip",
    ),
    ["Zoë van der Berg", "itozoe", "itozoe", "My Lab"],
  );
});

test("repositories are called after the assignment and the user", () => {
  assert.deepEqual(people("ds-lab4-anna", "ds-lab4-ben-b", "ds-lab4-c3po"), [
    "anna",
    "ben-b",
    "c3po",
  ]);
  assert.deepEqual(people("ds-lab4-anna"), ["ds-lab4-anna"]);
  assert.deepEqual(people("anna", "ben"), ["anna", "ben"]);
});

test("Gradescope names people in a list of its own", () => {
  const listed = parseGradescopeNames(`---
submission_1:
  :submitters:
  - :name: Anna Berg
    :sid: '17'
  - :name: "Ben Ode"
  :results:
    :tests:
    - :name: compiles
submission_2:
  :created_at: 2026-01-01
  :submitters:
  - :sid: '18'
    :name: Cem Li
`);
  assert.deepEqual(
    [...listed],
    [
      ["submission_1", "Anna Berg, Ben Ode"],
      ["submission_2", "Cem Li"],
    ],
  );
  assert.equal(
    extractStudentNames(["submission_1", "submission_2"], listed).get("submission_2"),
    "Cem Li",
  );
});
