/**
 * The author of a remark about a line of a scenario that failed. Such a remark must be saved, because no
 * check can find the failure again.
 */
export const scenario = "scenario";

/** The author of a bookmark. */
export const user = "user";

/** The author of a remark whose details are a diagnosis in JSON. Releases that do not know it skip it. */
export const diagnosis = "diagnosis";

/** The author of a remark about something that could not be read or checked. */
export const gap = "gap";

/** The author of what a part of a cluster's history says about itself. */
export const historyAuthor = "story";

/** The author of a remark whose details are the summary and the gaps of a played log in JSON. */
export const logs = "logs";
