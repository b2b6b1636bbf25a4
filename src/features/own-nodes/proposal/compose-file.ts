import { posix } from "node:path";
import * as v from "valibot";
import { parse } from "yaml";
import { formatCommandLine } from "../setup/index.ts";
import type { ProjectFile } from "./project-files.ts";

/** The manual states both. */
const limits = { characters: 20_000, aliases: 100 };

export interface ComposeService {
  /** The path of its Compose file. */
  readonly path: string;
  /** Its entrypoint and its command, as a shell has them; empty if it has neither. */
  readonly command: string;
  /** Only the variables whose values the file shows. */
  readonly environment: ReadonlyMap<string, string>;
}

const words = v.optional(v.union([v.string(), v.array(v.string())]), "");
const serviceSchema = v.object({
  entrypoint: words,
  command: words,
  environment: v.fallback(v.union([v.array(v.string()), v.record(v.string(), v.string())]), []),
});
const fileSchema = v.object({ services: v.record(v.string(), v.unknown()) });

const parsed = new WeakMap<ProjectFile, readonly ComposeService[]>();

export function isComposeFile({ path }: ProjectFile): boolean {
  return /^(?:docker-)?compose\b/i.test(posix.basename(path)) && /\.ya?ml$/i.test(path);
}

/** Empty for any other file, and for a Compose file that cannot be read. */
export function composeServicesIn(file: ProjectFile): readonly ComposeService[] {
  if (!isComposeFile(file)) return [];
  const services = parsed.get(file) ?? readServices(file);
  parsed.set(file, services);
  return services;
}

/** Names a Compose file that the suggestion could not use. */
export function unreadComposeAdvice(files: readonly ProjectFile[]): string | undefined {
  const file = files.find((each) => isComposeFile(each) && composeServicesIn(each).length === 0);
  return (
    file &&
    `No service could be read in ${file.path}. It must be valid YAML with at most ${limits.characters} characters and ${limits.aliases} uses of an alias.`
  );
}

function readServices({ path, text }: ProjectFile): readonly ComposeService[] {
  const file = v.safeParse(fileSchema, parseYaml(text));
  return Object.values(file.success ? file.output.services : {}).flatMap((each) => {
    const service = v.safeParse(serviceSchema, each);
    if (!service.success) return [];
    const { entrypoint, command, environment } = service.output;
    const pairs = Array.isArray(environment)
      ? environment.map(pairOf)
      : Object.entries(environment);
    const known = pairs
      .map(([name, value]) => [name, withDefaults(value).trim()] as const)
      .filter(([, value]) => value !== "" && !value.includes("$"));
    const line = `${lineOf(entrypoint)} ${lineOf(command)}`.trim();
    return [{ path, command: line, environment: new Map(known) }];
  });
}

/** Every scalar stays a string, so that the id 01 does not become 1. */
function parseYaml(text: string): unknown {
  if (text.length > limits.characters) return undefined;
  try {
    return parse(text, {
      schema: "failsafe",
      merge: true,
      maxAliasCount: limits.aliases,
      logLevel: "error",
    });
  } catch {
    return undefined;
  }
}

function pairOf(assignment: string): readonly [string, string] {
  const [name = "", ...rest] = assignment.split("=");
  return [name, rest.join("=")];
}

function lineOf(command: string | readonly string[]): string {
  return typeof command === "string"
    ? withDefaults(command).replaceAll("\\\n", " ").replaceAll("\n", " ")
    : formatCommandLine(command.map(withDefaults));
}

/** `${PORT:-5001}` becomes 5001. */
function withDefaults(text: string): string {
  return text.replaceAll(/\$\{\w{1,80}:?-([^${}]{0,300})\}/g, "$1");
}
