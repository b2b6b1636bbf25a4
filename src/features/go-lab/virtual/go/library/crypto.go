package rand

import raftlabRuntime "runtime"

// The tester takes its seeds and the names of its ends from crypto/rand.

type raftlabReader struct{}

func (raftlabReader) Read(bytes []byte) (int, error) {
	for at := range bytes {
		bytes[at] = byte(raftlabRuntime.RaftLabCryptoRandom())
	}
	return len(bytes), nil
}

func init() { Reader = raftlabReader{} }
