/**
 * The extension's page for the marketplaces, from the text of docs/extension.md. Such a page can load pictures
 * only from the web, so it has none if the repository's address is unknown.
 *
 * @param {string} text
 * @param {string | undefined} repository its web address
 */
export function extensionPage(text, repository) {
  if (repository === undefined) return text.replaceAll(/^!\[.*\n\n?/gm, "");
  const raw = new URL(repository).hostname.includes("gitlab") ? "-/raw" : "raw";
  return text.replaceAll("](../media/", `](${repository}/${raw}/HEAD/media/`);
}
