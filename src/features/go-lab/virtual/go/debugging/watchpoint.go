package labrpc

// Go to the Last Write: we compare one part of one node after each statement that may write. The variables of a
// recording are not enough, because they show a log only by its length.

import (
	"bytes"
	"reflect"
	"runtime"
	"sort"
	"strconv"
	"strings"
	"unsafe"
)

type raftlabWatchpoint struct {
	// The tag of the node's life.
	Life int
	// The fields, indexes and keys that lead from the struct Raft to the value.
	Path []string

	raft            reflect.Value
	hasLooked       bool
	text            string
	memory, scratch []byte
}

// The node is known here long before Make returns, so we also see what it reads from its disk.
func (stops *raftlabStops) made(node interface{}) {
	if watch := stops.request.Watch; watch != nil && watch.Life == runtime.RaftLabNode() && !watch.raft.IsValid() {
		watch.raft = reflect.ValueOf(node)
		stops.mayHaveWritten(raftlabCatchUp())
	}
}

func (stops *raftlabStops) mayHaveWritten(routine *raftlabRoutine) {
	watch := stops.request.Watch
	if watch == nil || watch.Life != runtime.RaftLabNode() {
		return
	}
	if !watch.raft.IsValid() {
		if watch.raft = raftlabLives[watch.Life].raft; !watch.raft.IsValid() {
			return
		}
	}
	value := watch.value()
	watch.scratch = raftlabAppendMemory(watch.scratch[:0], value)
	if watch.hasLooked && bytes.Equal(watch.scratch, watch.memory) {
		return
	}
	statement, text := raftlabStatements, ""
	if depth := len(routine.frames); depth > 0 && routine.frames[depth-1].statement > 0 {
		statement = routine.frames[depth-1].statement
	}
	if value.IsValid() {
		text = string(raftlabAppendValue(nil, reflect.Indirect(raftlabInside(value))))
	}
	stops.report(raftlabObject{"statement": statement, "isFirst": !watch.hasLooked, "before": watch.text, "after": text})
	watch.hasLooked, watch.text, watch.memory, watch.scratch = true, text, watch.scratch, watch.memory
}

// The result is not valid while the node has no such value.
func (watch *raftlabWatchpoint) value() (value reflect.Value) {
	// FieldByName panics at an embedded pointer that is nil.
	defer func() {
		if recover() != nil {
			value = reflect.Value{}
		}
	}()
	value = watch.raft
	for _, name := range watch.Path {
		value = raftlabPartOf(reflect.Indirect(raftlabInside(value)), name)
	}
	if value.Kind() == reflect.Ptr && !value.IsNil() {
		return value.Elem()
	}
	return value
}

func raftlabPartOf(holder reflect.Value, name string) reflect.Value {
	switch holder.Kind() {
	case reflect.Struct:
		return holder.FieldByName(name)
	case reflect.Slice, reflect.Array:
		if at, err := strconv.Atoi(name); err == nil && at >= 0 && at < holder.Len() {
			return holder.Index(at)
		}
	case reflect.Map:
		for at := holder.MapRange(); at.Next(); {
			if string(raftlabAppendValue(nil, at.Key())) == name {
				return at.Value()
			}
		}
	}
	return reflect.Value{}
}

// Appends bytes that change whenever the value does. What a pointer inside it leads to is no part of it.
func raftlabAppendMemory(memory []byte, value reflect.Value) []byte {
	switch value.Kind() {
	case reflect.Ptr, reflect.Chan, reflect.Func, reflect.UnsafePointer:
		memory = strconv.AppendUint(memory, uint64(value.Pointer()), 16)
	case reflect.Interface:
		memory = raftlabAppendMemory(memory, value.Elem())
	case reflect.String:
		memory = append(memory, value.String()...)
	case reflect.Struct:
		for i := 0; i < value.NumField(); i++ {
			memory = raftlabAppendMemory(memory, value.Field(i))
		}
	case reflect.Array:
		for i := 0; i < value.Len(); i++ {
			memory = raftlabAppendMemory(memory, value.Index(i))
		}
	case reflect.Slice:
		if size := value.Len() * int(value.Type().Elem().Size()); size > 0 {
			memory = append(memory, (*[1 << 30]byte)(unsafe.Pointer(value.Pointer()))[:size:size]...)
		}
	case reflect.Map:
		var pairs []string
		for at := value.MapRange(); at.Next(); {
			pairs = append(pairs, string(raftlabAppendMemory(raftlabAppendMemory(nil, at.Key()), at.Value())))
		}
		sort.Strings(pairs)
		memory = append(memory, strings.Join(pairs, "")...)
	default:
		memory = raftlabAppendValue(memory, value)
	}
	return append(memory, ',')
}
