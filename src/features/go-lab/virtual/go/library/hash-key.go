package maps

// RaftLabHashKey lets the runtime fix the key, which Go keeps in this package since 1.27.
func RaftLabHashKey() *[4]uintptr { return &hashkey }
