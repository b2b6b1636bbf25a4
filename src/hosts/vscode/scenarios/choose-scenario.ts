import {
  FileType,
  l10n,
  QuickPickItemKind,
  Uri,
  window,
  workspace,
  type QuickPickItem,
} from "vscode";
import { pickOne } from "../ui/ask.ts";
import { byTitle, firstSentence, scenarioGroups, type ListedScenario } from "./scenario-groups.ts";

interface ScenarioItem extends QuickPickItem {
  /** Null for the item with which the user looks for another file. */
  readonly uri: Uri | null;
}

interface Listed extends ListedScenario {
  readonly shows: string;
  readonly uri: Uri;
}

const extension = ".raft";

/** The list offers at most this many files of the workspace. */
const mostFound = 200;

/**
 * Lets the user choose a scenario: one of the workspace, one that comes with the extension, or any other
 * file.
 */
export async function chooseScenario(extensionUri: Uri): Promise<Uri | undefined> {
  const own = await listed(await foundInWorkspace());
  const brought = await listed(await broughtWith(Uri.joinPath(extensionUri, "scenarios")));
  const { lessons, figures, rules, events, tests } = scenarioGroups(brought);
  const items = [
    ...group(l10n.t("In the workspace"), own.toSorted(byTitle).map(withName)),
    ...group(l10n.t("Lessons"), lessons.map(withSentence)),
    ...group(l10n.t("Figures from the paper"), figures.map(withSentence)),
    ...group(l10n.t("What happens without a rule"), rules.map(withName)),
    ...group(l10n.t("What can happen to a cluster"), events.map(withName)),
    ...group(l10n.t("Tests from other projects"), tests.map(withName)),
    separator(""),
    { label: l10n.t("Another File…"), uri: null },
  ];
  const title = l10n.t("Play Scenario");
  const placeholder = l10n.t("Which scenario?");
  const active = items.find(({ kind }) => kind !== QuickPickItemKind.Separator);
  const chosen = await pickOne({ title, placeholder, items, active });
  return chosen?.uri === null ? openFile() : chosen?.uri;
}

async function foundInWorkspace(): Promise<readonly Uri[]> {
  try {
    return await workspace.findFiles("**/*.raft", "**/node_modules/**", mostFound);
  } catch {
    // Some workspaces cannot be searched. The user can still choose one of our scenarios or open a file.
    return [];
  }
}

async function broughtWith(folder: Uri): Promise<readonly Uri[]> {
  const entries = await workspace.fs.readDirectory(folder);
  return entries
    .filter(([name, type]) => type === FileType.File && name.endsWith(extension))
    .map(([name]) => Uri.joinPath(folder, name));
}

function listed(files: readonly Uri[]): Promise<readonly Listed[]> {
  return Promise.all(
    files.map(async (uri) => {
      const name = uri.path.slice(uri.path.lastIndexOf("/") + 1, -extension.length);
      return { name, title: name, shows: "", ...(await headingsOf(uri)), uri };
    }),
  );
}

/** Reads the lines `title` and `shows` of a scenario. Either may be missing. */
async function headingsOf(uri: Uri): Promise<Partial<Listed>> {
  try {
    const text = new TextDecoder().decode(await workspace.fs.readFile(uri));
    const lines = text.matchAll(/^[ \t]*(title|shows)[ \t]+(\S.*)$/gm);
    return Object.fromEntries([...lines].map(([, heading, prose]) => [heading, prose]));
  } catch {
    // The user learns why the file cannot be read when they play it.
    return {};
  }
}

function group(name: string, items: readonly ScenarioItem[]): readonly ScenarioItem[] {
  return items.length === 0 ? [] : [separator(name), ...items];
}

/** Shows the first sentence of what the scenario teaches, on a second line. */
function withSentence({ title, shows, uri }: Listed): ScenarioItem {
  return { label: title, detail: firstSentence(shows), uri };
}

function withName({ title, name, uri }: Listed): ScenarioItem {
  return { label: title, description: `${name}${extension}`, uri };
}

function separator(label: string): ScenarioItem {
  return { label, kind: QuickPickItemKind.Separator, uri: null };
}

async function openFile(): Promise<Uri | undefined> {
  const filters = { [l10n.t("Scenarios")]: ["raft"] };
  const chosen = await window.showOpenDialog({ filters, openLabel: l10n.t("Play") });
  return chosen?.[0];
}
