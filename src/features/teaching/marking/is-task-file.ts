import { parseCourseSiteFileNames } from "./course-site-file-names.ts";

/**
 * Whether a file with this name is a task. Raft Lab uses such a file without asking. A file that a course
 * site has named is a student's upload, and must not set the task of the class.
 */
export function isTaskFile(name: string): boolean {
  return (
    name === "lab.jsonc" ||
    (name.endsWith(".raftlab.jsonc") && parseCourseSiteFileNames([name]).size === 0)
  );
}
