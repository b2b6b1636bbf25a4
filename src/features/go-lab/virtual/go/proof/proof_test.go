// Uses every source of randomness that a lab has, and prints a digest of what happened. patch-self-test.ts runs it.
package proof

import (
	"bytes"
	secure "crypto/rand"
	"encoding/gob"
	"fmt"
	"hash/fnv"
	"io"
	"log"
	"math/rand"
	"os"
	"runtime"
	"sync"
	"testing"
	"time"
)

const workers, rounds = 8, 40

var garbage []byte

func TestProof(t *testing.T) {
	runtime.GOMAXPROCS(4)
	begin := time.Now()
	digest := fnv.New64()
	var mu sync.Mutex
	note := func(what ...interface{}) {
		mu.Lock()
		defer mu.Unlock()
		fmt.Fprintln(digest, time.Now().UnixNano(), what)
		if os.Getenv("RAFTLAB_PROOF_PRINTS") != "" {
			printMuch()
		}
	}
	left, right := make(chan int, workers), make(chan int, workers)
	var all sync.WaitGroup
	for worker := 0; worker < workers; worker++ {
		all.Add(1)
		go func(worker int) {
			defer all.Done()
			for round := 0; round < rounds; round++ {
				time.Sleep(time.Duration(rand.Intn(3)) * time.Second)
				left <- worker
				right <- worker
				select {
				case other := <-left:
					note("left", other, <-right)
				case other := <-right:
					note("right", other, <-left)
				}
				note(worker, randomValues(t))
			}
		}(worker)
	}
	all.Wait()
	if time.Since(begin) < rounds*time.Second/2 {
		t.Fatal("the clock has not moved")
	}
	if !loseUpdate() {
		t.Fatal("no goroutine was interrupted before a lock")
	}
	checkEntries(t)
	fmt.Printf("digest %x\n", digest.Sum64())
}

func randomValues(t *testing.T) []byte {
	var out bytes.Buffer
	if _, err := io.CopyN(&out, secure.Reader, 4); err != nil {
		t.Error(err)
	}
	// gob writes a map in the order in which Go walks it.
	numbers := map[string]int{}
	for i := 0; i < 20; i++ {
		numbers[fmt.Sprint(i)] = i
	}
	if err := gob.NewEncoder(&out).Encode(numbers); err != nil {
		t.Error(err)
	}
	return out.Bytes()
}

type entry struct {
	Term    int
	hidden  string
	Index   int32
	Command interface{}
	Stamp   time.Duration
}

// A slice of entries takes our shorter way through gob, and an array does not. Both must come to the same.
func checkEntries(t *testing.T) {
	var entries [130]entry
	for at := 1; at < len(entries); at++ {
		number := (1 - at%2*2) << (at / 2) >> 1
		entries[at] = entry{at % 3, "hidden", int32(number), number, time.Duration(number)}
	}
	for _, command := range []interface{}{nil, 0, "no number"} {
		entries[100].Command = command
		ours, ourTime := encodeEntries(t, entries[:])
		own, ownTime := encodeEntries(t, entries)
		if !bytes.Equal(ours, own) || ourTime != ownTime {
			t.Fatal("gob encodes entries in another way")
		}
	}
}

// Answers the bytes without the types and the length, and the time that they take.
func encodeEntries(t *testing.T, entries interface{}) ([]byte, time.Duration) {
	var out bytes.Buffer
	var begin time.Time
	encoder := gob.NewEncoder(&out)
	// Only the first value describes its types.
	for round := 0; round < 2; round++ {
		out.Reset()
		begin = time.Now()
		if err := encoder.Encode(entries); err != nil {
			t.Error(err)
		}
	}
	return out.Bytes()[5:], time.Since(begin)
}

// Does what prints do: it locks, reads the clock, walks a map, and makes the garbage collector run.
func printMuch() {
	log.New(&bytes.Buffer{}, "", log.Lmicroseconds).Println(map[int]int{1: 2, 3: 4})
	garbage = make([]byte, 100<<10)
}

// Reports whether two goroutines that read and write a counter in separate steps get in each other's way.
func loseUpdate() bool {
	const each = 10000
	var mu sync.Mutex
	var both sync.WaitGroup
	counter := 0
	add := func() {
		defer both.Done()
		for i := 0; i < each; i++ {
			mu.Lock()
			seen := counter
			mu.Unlock()
			mu.Lock()
			counter = seen + 1
			mu.Unlock()
		}
	}
	for try := 0; try < 20; try++ {
		counter = 0
		both.Add(2)
		go add()
		go add()
		both.Wait()
		if counter < 2*each {
			return true
		}
	}
	return false
}
