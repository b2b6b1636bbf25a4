package runtime

// All chance comes from the seed. Each purpose has a stream of its own, so that one more draw for one
// purpose leaves the others as they were.

const (
	raftlabOfScheduler = iota
	raftlabOfMath
	raftlabOfCrypto
	raftlabOfFaults
	raftlabOfAsides
	raftlabPurposes
)

const raftlabGoldenRatio = 0x9e3779b97f4a7c15

var (
	raftlabSeed    uint64
	raftlabStreams [raftlabPurposes]uint64

	// The runtime's own chance, which orders maps, is this one number for a whole turn. A print may make
	// and walk maps, and so must not use anything up.
	raftlabChanceOfTurn uint64 = raftlabGoldenRatio
)

// Runs before any package of the program is initialised.
func raftlabReadSeed() {
	text := gogetenv("RAFTLAB_SEED")
	for at := 0; at < len(text); at++ {
		raftlabSeed = 10*raftlabSeed + uint64(text[at]-'0')
	}
	for purpose := range raftlabStreams {
		raftlabStreams[purpose] = raftlabMix(raftlabMix(raftlabSeed) + uint64(purpose) + 1)
	}
	raftlabWallOffset = int64(raftlabBelow(raftlabSecond))
}

// With raftlabDraw, this is the generator SplitMix64.
func raftlabMix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

func raftlabDraw(purpose int) uint64 {
	raftlabStreams[purpose] += raftlabGoldenRatio
	return raftlabMix(raftlabStreams[purpose])
}

// The scheduler's choice of a number from 0 to limit - 1.
func raftlabBelow(limit uint64) uint64 {
	return raftlabDraw(raftlabOfScheduler) % limit
}

// Shuffles the cases of a select. Each select of the lab has just moved the scheduler's stream on, so this
// draws nothing, and the selects of the recorder and the library leave no trace.
func raftlabSelectOrder(cases int) uint32 {
	return uint32(raftlabMix(^raftlabStreams[raftlabOfScheduler]+uint64(cases)) % uint64(cases))
}

// Go would choose the hash function by the processor, and its key by chance.
func raftlabFixHashes() {
	for at := range hashkey {
		hashkey[at] = uintptr(raftlabMix(uint64(at+1))) | 1
	}
}

// RaftLabMathRandom feeds math/rand.
func RaftLabMathRandom() uint64 { return raftlabDrawForProgram(raftlabOfMath) }

// RaftLabCryptoRandom feeds crypto/rand, from which the tester takes its seeds and names.
func RaftLabCryptoRandom() uint64 { return raftlabDrawForProgram(raftlabOfCrypto) }

func raftlabDrawForProgram(purpose int) uint64 {
	if getg().raftlab.asides > 0 {
		return raftlabDraw(raftlabOfAsides)
	}
	return raftlabDraw(purpose)
}

// RaftLabUnseeded names temporary files. With seeded names, a seed would meet the files of its last run.
func RaftLabUnseeded() uint32 {
	return uint32(raftlabDraw(raftlabOfAsides) ^ raftlabMix(uint64(nanotime1())))
}
