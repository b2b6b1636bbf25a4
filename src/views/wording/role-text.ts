import { unreachable, type Role } from "../../raft/index.ts";
import type { Say } from "./say.ts";

export function roleText(role: Role["kind"], say: Say): string {
  switch (role) {
    case "follower":
      return say("follower");
    case "candidate":
      return say("candidate");
    case "leader":
      return say("leader");
    default:
      return unreachable(role);
  }
}
