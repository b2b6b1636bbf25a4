/**
 * The extension's page for the marketplaces, from the text of docs/extension.md. Such a page can load pictures
 * only from the web, so it has none until package.json says where the repository is.
 *
 * @param {string} text
 * @param {string | { url: string } | undefined} repository that field of package.json
 */
export function extensionPage(text, repository) {
  if (repository === undefined) return text.replaceAll(/^!\[.*\n\n?/gm, "");
  const files = rawFilesOf(typeof repository === "string" ? repository : repository.url);
  return text.replaceAll("](../media/", `](${files}/media/`);
}

/** @param {string} url in one of the forms that npm takes */
function rawFilesOf(url) {
  const address = url
    .replace(/^[\w-]+\/[\w.-]+$/, "github:$&")
    .replace(/^(github|gitlab):/, "https://$1.com/")
    .replace(/^git@([^:]+):/, "https://$1/")
    .replace(/(?:\.git)?\/?$/, "");
  const { hostname, pathname } = URL.canParse(address) ? new URL(address) : {};
  if (!hostname)
    throw new Error(`Write the repository in package.json as https://…, not as ${url}`);
  return `https://${hostname}${pathname}${hostname.includes("gitlab") ? "/-" : ""}/raw/HEAD`;
}
