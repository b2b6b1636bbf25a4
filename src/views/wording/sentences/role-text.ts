import { unreachable, type Role } from "../../../raft/index.ts";
import type { Words } from "./words.ts";

export function roleText(role: Role["kind"], { say }: Pick<Words, "say">): string {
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
