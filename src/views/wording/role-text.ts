import { unreachable, type Role } from "../../raft/index.ts";
import type { Translate } from "./translate.ts";

export function roleText(role: Role["kind"], t: Translate): string {
  switch (role) {
    case "follower":
      return t("follower");
    case "candidate":
      return t("candidate");
    case "leader":
      return t("leader");
    default:
      return unreachable(role);
  }
}
