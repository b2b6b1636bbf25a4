import type { Host } from "./host.ts";

/** A host that passes everything on to `host`, except what `changes` does itself. */
export function changedHost(host: Host, changes: Partial<Host>): Host {
  return {
    output: host.output,
    pickOne: (options) => host.pickOne(options),
    pickSome: (options) => host.pickSome(options),
    pickOrType: (options) => host.pickOrType(options),
    askText: (options) => host.askText(options),
    confirmed: (confirmation) => host.confirmed(confirmation),
    notify: (...given) => host.notify(...given),
    refuse: (...given) => host.refuse(...given),
    showDoneStatus: (text) => host.showDoneStatus(text),
    withProgress: (...given) => host.withProgress(...given),
    withProgressIfLong: (...given) => host.withProgressIfLong(...given),
    copy: (text) => host.copy(text),
    has: (id) => host.has(id),
    execute: (...given) => host.execute(...given),
    playScenario: (name) => host.playScenario(name),
    ...changes,
  };
}
