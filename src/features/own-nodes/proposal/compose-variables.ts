import { composeServicesIn } from "./compose-file.ts";
import type { ProjectFile } from "./project-files.ts";

/** The variables that Docker Compose gives to the first node, as far as its code names them. */
export function findComposeVariables(
  code: readonly ProjectFile[],
  files: readonly ProjectFile[],
): ReadonlyMap<string, string> {
  return findNodeServices(code, files)[0]?.environment ?? new Map();
}

/** Whether Docker Compose tells the nodes apart by variables, and gives no service a command of its own. */
export function isConfiguredByVariables(
  code: readonly ProjectFile[],
  files: readonly ProjectFile[],
): boolean {
  const hasCommands = files.flatMap(composeServicesIn).some(({ command }) => command !== "");
  return !hasCommands && findComposeVariables(code, files).size > 1;
}

/** The port of each node, from the variable that holds `firstPort`. Undefined unless they all differ. */
export function findComposePorts(
  firstPort: number,
  code: readonly ProjectFile[],
  files: readonly ProjectFile[],
) {
  const services = findNodeServices(code, files);
  const [first] = services;
  const [name] =
    [...(first?.environment ?? [])].find(([, value]) => portIn(value) === firstPort) ?? [];
  if (first === undefined || name === undefined) return undefined;
  const ports = services.flatMap(({ environment }) => portIn(environment.get(name)) || []);
  return new Set(ports).size === services.length ? { ports, path: first.path } : undefined;
}

function portIn(value = ""): number {
  return value.includes(",") ? Number.NaN : Number(value.split(":").at(-1));
}

/** A gateway has some of the same variables with other values, so the services that set most of them count. */
function findNodeServices(code: readonly ProjectFile[], files: readonly ProjectFile[]) {
  const names = new Set(code.flatMap(({ text }) => text.match(/\b[A-Z][A-Z\d_]+/g) ?? []));
  const services = files.flatMap(composeServicesIn).map(({ path, environment }) => ({
    path,
    environment: new Map([...environment].filter(([name]) => names.has(name))),
  }));
  const [first] = services.toSorted((a, b) => b.environment.size - a.environment.size);
  return services.filter(
    ({ path, environment }) => path === first?.path && environment.size === first.environment.size,
  );
}
