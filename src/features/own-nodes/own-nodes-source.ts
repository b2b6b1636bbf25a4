import { createPathShortener, errorText } from "../../platform/node/index.ts";
import { invariant, unreachable } from "../../raft/index.ts";
import { NodeFileStorage } from "./node-file-storage.ts";
import { mentionsCas } from "./mentions-cas.ts";
import { OutputFileFollower } from "./output-file-follower.ts";
import type { OwnNodesOptions, OwnNodesSource } from "./own-nodes-run.ts";
import { NodeProcess } from "./processes/index.ts";
import { findOtherProtocol, readProjectFiles, type ProjectFile } from "./proposal/index.ts";
import { MessageReader } from "./message-reading/index.ts";
import { openRoutedSource, type Launcher, type ReadyNodes } from "./router/index.ts";
import { prepareLaunches, type PreparedLaunches, type Setup } from "./setup/index.ts";
import { StartFailure, type Wire, type WireRouter } from "./wire.ts";
import { openRpcWire } from "./wires/calls/index.ts";
import { openMaelstromWire } from "./wires/maelstrom/index.ts";
import { openRaftosWire } from "./wires/raftos/index.ts";
import { openUdpWire } from "./wires/udp/index.ts";
import { withNodeNames } from "./with-node-names.ts";

/**
 * Opens the wire of a setup, or rejects with a `StartFailure`. The nodes start with the run, and only its end
 * closes the wire. So the caller must start a run with this source.
 */
export function openOwnNodes(setup: Setup, options: OwnNodesOptions): Promise<OwnNodesSource> {
  return openRoutedSource((router) => makeReady(setup, router, options), options);
}

async function makeReady(
  setup: Setup,
  router: WireRouter,
  { onFolder }: OwnNodesOptions,
): Promise<ReadyNodes> {
  const usesSockets = setup.wire !== "maelstrom" && setup.wire !== "raftos";
  const files = usesSockets ? (await readProjectFiles(setup.project)).files : [];
  const otherProtocol = await findOtherProtocol(files);
  const wire = await openWire(setup, router, files);
  const launches = await prepareLaunches(setup, wire.nodes).catch(async (error: unknown) => {
    await wire.close();
    throw new StartFailure(`The folders of the nodes could not be made. ${errorText(error)}`, {
      cause: error,
    });
  });
  const storage = new NodeFileStorage(setup, launches.scratchFolders, onFolder);
  await storage.start();
  return {
    wireName: setup.wire,
    wire,
    otherProtocol,
    oldFiles: launches.oldFiles,
    launcher: await launcherOf(launches, setup, wire, await followersOf(launches, wire)),
    readerFor: (run) => new MessageReader(run, setup.messages),
    async close() {
      await wire.close();
      const saved = await storage.close();
      await launches.remove();
      return saved;
    },
  };
}

async function openWire(
  setup: Setup,
  router: WireRouter,
  files: readonly ProjectFile[],
): Promise<Wire> {
  switch (setup.wire) {
    case "maelstrom":
      return openMaelstromWire(setup, router, await mentionsCas(setup.project));
    case "udp":
      return openUdpWire(setup, router);
    case "grpc":
    case "http":
      return openRpcWire(setup, router, files);
    case "raftos":
      return openRaftosWire(setup, router);
    default:
      return unreachable(setup.wire);
  }
}

function followersOf(
  { nodes }: PreparedLaunches,
  wire: Wire,
): Promise<readonly OutputFileFollower[]> {
  const scripts = wire.isScripted === true ? nodes : [];
  return Promise.all(
    scripts.map(({ folder }, node) => {
      const isShared = nodes.some((other, at) => at !== node && other.folder === folder);
      const id = wire.nodes[node]?.id ?? "";
      const name = id.startsWith("node") ? id : `node${id}`;
      return OutputFileFollower.open(folder, isShared ? name : undefined);
    }),
  );
}

async function launcherOf(
  { nodes, scratchFolders }: PreparedLaunches,
  setup: Setup,
  wire: Wire,
  followers: readonly OutputFileFollower[],
): Promise<Launcher> {
  const shortened = await createPathShortener([
    setup.project,
    ...nodes.flatMap(({ roots = [] }) => roots),
  ]);
  const launchOf = (node: number) => {
    const launch = nodes[node];
    invariant(launch !== undefined, "each node of the wire has a launch");
    return launch;
  };
  return {
    start(node, listener) {
      const process = new NodeProcess(launchOf(node), listener);
      return followers[node]?.follow(process) ?? process;
    },
    named: (text) => shortened(withNodeNames(text, setup, wire.nodes, scratchFolders)),
    shortened,
  };
}
