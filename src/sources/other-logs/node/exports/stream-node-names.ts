import { nodeLabels } from "./field-names.ts";
import type { RowLabels } from "./row-content.ts";

/** The node of each stream of an export; null where its labels do not show one. */
export function nodeNamesOfStreams(
  labelsOfStreams: readonly RowLabels[],
): readonly (string | null)[] {
  const streams = labelsOfStreams.map(withPodOfStream);
  const valuesOf = (label: string) => new Set(streams.flatMap((labels) => labels[label] ?? []));
  const differs = (label: string) => valuesOf(label).size > 1;
  // A pod is one node, on whichever host it runs.
  if (valuesOf("pod").size > 0) {
    const hasNamespaces = differs("namespace");
    return streams.map(({ pod = null, namespace }) =>
      hasNamespaces && pod !== null && namespace !== undefined ? `${namespace}/${pod}` : pod,
    );
  }
  // If only some rows have a `node`, the store has parsed it out of their text, where it may be any node.
  const isFromText = (label: string) =>
    label === "node" && streams.some((labels) => !(label in labels));
  // The same host or job on all rows does not show that they are of one node. A stream is of one process.
  const chosen = nodeLabels.find((label) => differs(label) && !isFromText(label)) ?? "logstream";
  return streams.map((labels) => labels[chosen] ?? null);
}

/** On EKS, a stream is named after the container's file: `…var.log.containers.POD_NAMESPACE_CONTAINER-ID.log`. */
function withPodOfStream(labels: RowLabels): RowLabels {
  const [, file = ""] = (labels["logstream"] ?? "").split("var.log.containers.");
  const [pod, namespace] = file.split("_");
  return pod === undefined || namespace === undefined ? labels : { pod, namespace, ...labels };
}
