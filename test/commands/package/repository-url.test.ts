import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runQuietly } from "../../../tools/setup/npm.mjs";
import { repositoryUrl } from "../../../tools/build/repository-url.mjs";
import { longTest } from "../../support/long-test.ts";

const onGitHub = "https://github.com/course/lab";

interface Checkout {
  /** That field of package.json. */
  readonly repository?: string | { readonly url: string };
  readonly origin?: string;
  /** The project's folder inside the checkout. */
  readonly folder?: string;
}

async function urlOf({ repository, origin, folder = "." }: Checkout): Promise<string | undefined> {
  const cwd = await mkdtemp(join(tmpdir(), "raft-lab-checkout-"));
  try {
    await runQuietly("git", ["init"], { cwd });
    if (origin !== undefined) await runQuietly("git", ["remote", "add", "origin", origin], { cwd });
    const project = join(cwd, folder);
    await mkdir(project, { recursive: true });
    await writeFile(join(project, "package.json"), JSON.stringify({ repository }));
    return await repositoryUrl(project);
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}

longTest(
  "package.json may name the repository in any usual form, and overrides the remote",
  async () => {
    for (const [repository, url] of [
      ["course/lab", onGitHub],
      ["github:course/lab", onGitHub],
      ["git@github.com:course/lab.git", onGitHub],
      [{ url: "git+https://github.com/course/lab.git" }, onGitHub],
      [{ url: "git+ssh://git@github.com/course/lab.git" }, onGitHub],
      ["https://gitlab.example/course/lab/", "https://gitlab.example/course/lab"],
    ] as const) {
      assert.equal(await urlOf({ repository, origin: "https://github.com/fork/lab" }), url);
    }
  },
);

longTest("a repository without a host is refused with the form to write", async () => {
  await assert.rejects(urlOf({ repository: "lab" }), /as https:\/\/…, not as lab$/);
});

longTest("without that field, the address comes from the remote", async () => {
  assert.equal(await urlOf({ origin: onGitHub }), onGitHub);
  assert.equal(
    await urlOf({ origin: "git@gitlab.com:course/lab.git" }),
    "https://gitlab.com/course/lab",
  );
});

longTest("an access token in the remote is left out", async () => {
  assert.equal(await urlOf({ origin: "https://user:token@github.com/course/lab.git" }), onGitHub);
});

longTest("a missing remote, a folder, an SSH alias or another host gives no address", async () => {
  assert.equal(await urlOf({}), undefined);
  for (const origin of [
    "course/lab",
    "C:\\course\\lab",
    "git@github.com-work:course/lab.git",
    "https://mirror.example/course/lab",
  ]) {
    assert.equal(await urlOf({ origin }), undefined, origin);
  }
});

longTest(
  "a project inside another repository does not take that repository's address",
  async () => {
    assert.equal(await urlOf({ origin: onGitHub, folder: "raft-lab" }), undefined);
  },
);
