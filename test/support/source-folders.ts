import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../..");

/** A folder such as `src/hosts/vscode`, and the folder with the same last name in each feature. */
export function withFeatureFolders(folder: string): readonly string[] {
  const name = folder.slice(folder.lastIndexOf("/") + 1);
  const inFeatures = readdirSync(join(root, "src/features")).map(
    (feature) => `src/features/${feature}/${name}`,
  );
  return [folder, ...inFeatures.filter((each) => existsSync(join(root, each)))];
}
