import { unreachable, type Role } from "../../raft/index.ts";

export function roleText(role: Role["kind"]): string {
  switch (role) {
    case "follower":
      return "follower";
    case "candidate":
      return "candidate";
    case "leader":
      return "leader";
    default:
      return unreachable(role);
  }
}
