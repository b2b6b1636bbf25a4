import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { runQuietly } from "../setup/npm.mjs";

/** Any other host of a remote may be an SSH alias or a private mirror, whose name must not be published. */
const publicHost = /^https:\/\/(?:github|gitlab)\.com\//;

/**
 * The web address of the project's repository: `repository` of package.json, or else the checkout's remote `origin`.
 * Undefined if neither gives one.
 *
 * @param {string} project
 */
export async function repositoryUrl(project) {
  const { repository } = JSON.parse(await readFile(join(project, "package.json"), "utf8"));
  if (repository === undefined) return originUrl(project);
  return declaredUrl(typeof repository === "string" ? repository : repository.url);
}

/** @param {string} declared in one of the forms that npm takes */
function declaredUrl(declared) {
  const url = webUrl(
    declared
      .replace(/^[\w-]+\/[\w.-]+$/, "github:$&")
      .replace(/^(github|gitlab):/, "https://$1.com/"),
  );
  if (url === undefined)
    throw new Error(`Write the repository in package.json as https://…, not as ${declared}`);
  return url;
}

/** @param {string} project */
async function originUrl(project) {
  // Git would otherwise use a repository further up, such as the one into which a student has unpacked the project.
  if (!existsSync(join(project, ".git"))) return undefined;
  // The build must also work without git, and without such a remote.
  const remote = await runQuietly("git", ["config", "remote.origin.url"], { cwd: project }).catch(
    () => "",
  );
  const url = webUrl(remote.trim());
  return url !== undefined && publicHost.test(url) ? url : undefined;
}

/**
 * Keeps only the host and the path, because a remote may contain an access token.
 *
 * @param {string} remote
 */
function webUrl(remote) {
  const address = remote.replace(/^git@([^:]+):/, "https://$1/").replace(/(?:\.git)?\/?$/, "");
  const { hostname, pathname } = URL.canParse(address) ? new URL(address) : {};
  return hostname ? `https://${hostname}${pathname}` : undefined;
}
