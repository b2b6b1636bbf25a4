/** The Python of test/features/own-nodes/own-nodes. Another one on the path would not see the modules that Debian installs. */
export const debianPython = "/usr/bin/python3";
