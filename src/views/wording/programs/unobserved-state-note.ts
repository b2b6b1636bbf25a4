/** This holds for every run of a student's own nodes, so it is listed, but is no reason for a warning. */
export function unobservedStateNote(): string {
  return "Raft Lab cannot see what the nodes save and apply: it checks only their messages and their replies to clients.";
}
