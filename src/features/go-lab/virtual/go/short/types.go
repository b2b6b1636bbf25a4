package labgob

// RaftLabForgetTypes lets each round of the short test begin alike. MIT's labgob takes its lock more often for
// a type that it has not checked yet, and each lock consumes random numbers.
func RaftLabForgetTypes() { checked = nil }
