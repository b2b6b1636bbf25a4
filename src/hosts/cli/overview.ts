/** What `raft-lab --help` prints. It must fit on a screen of 24 lines and 80 columns. */
export const helpOverview = `Usage: raft-lab COMMAND [OPTIONS]

Logs and node files
  check     find problems in the files or logs of a Raft cluster
  checks    show which properties of Raft a cluster's files satisfy
  leaders   show who was leader when, from the logs of etcd and others
  teach     teach Raft Lab the log format of your own program

Your own Raft
  record    run the tests of MIT 6.5840, and report the rules that are broken
  run       start your nodes, in any language, and report broken rules

Courses
  mark      mark the submissions of a class
  report    write a lab report from a saved run or from node files
  page      write Raft Lab as one web page, which can include a run or a task

raft-lab COMMAND --help describes a command, its options and its exit codes.
raft-lab --version shows the version.
`;
