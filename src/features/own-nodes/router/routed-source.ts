import { observedEventKinds } from "../../../rules/checks/index.ts";
import type { OwnNodesOptions, OwnNodesSource, SavedNodeFiles } from "../own-nodes-run.ts";
import type { WireRouter } from "../wire.ts";
import { routerLimits, type RouterLimits } from "./limits.ts";
import { Router, type RouterOptions } from "./router.ts";
import { WarningReporter } from "./warnings.ts";

/** Nodes that are ready to start, with their open wire. */
export interface ReadyNodes extends Pick<
  RouterOptions,
  "wire" | "launcher" | "readerFor" | "otherProtocol"
> {
  readonly wireName: string;
  readonly oldFiles?: number;
  /** Closes the wire, keeps what the nodes wrote, and removes what was made for them. Never rejects. */
  close(): Promise<SavedNodeFiles | undefined | void>;
}

/** A source whose nodes `open` makes ready. Only the end of its run closes them. */
export async function openRoutedSource(
  open: (wireRouter: WireRouter) => Promise<ReadyNodes>,
  { name, seed, onWarning = () => {} }: OwnNodesOptions,
  limits: RouterLimits = routerLimits,
): Promise<OwnNodesSource> {
  const warnings = new WarningReporter(onWarning);
  // The router needs the wire's nodes. Until it exists, no message can come from a node of ours.
  let wireRouter: WireRouter = {
    pass: (message) => {
      message.lose();
      return 0;
    },
    warn: (_, topic, text) => warnings.reportOnce(topic, { kind: "wire", node: null, text }),
    print: () => {},
  };
  const nodes = await open({
    pass: (message) => wireRouter.pass(message),
    warn: (node, topic, text) => wireRouter.warn(node, topic, text),
    print: (node, line) => wireRouter.print(node, line),
  });
  const router = new Router({ ...nodes, warnings, seed, limits });
  wireRouter = router;
  return {
    description: {
      about: { kind: "ownNodes", name, wire: nodes.wireName },
      recorded: observedEventKinds,
      offered: router.offered,
      date: Date.now(),
    },
    members: router.members,
    control: router,
    bringsFindings: true,
    async feed(into, signal) {
      const result = await router.run(into, signal).catch(async (error: unknown) => {
        await nodes.close();
        throw error;
      });
      const kept = await nodes.close();
      if (kept === undefined) return result;
      // The report must not pass a part of the files off as all.
      into.describe({ missing: [...result.missing, ...kept.problems] });
      return { ...result, kept, oldFiles: nodes.oldFiles };
    },
  };
}
