package labrpc

// Which statement changes a variable. As a debugger's watchpoint does, we compare the variable's memory after
// each statement that may write. So a write through a pointer, or by sort.Ints, is found like any other.

import (
	"reflect"
	"strconv"
	"strings"
	"unsafe"
)

const (
	// Of one variable, between two readings. A site that writes again replaces its own write.
	raftlabMaxWrites    = 16
	raftlabLargestPiece = 1024 // bytes
)

type raftlabWatched struct {
	holder reflect.Value
	text   string
	// The memory on which the text depends. That of a map is out of reach.
	pieces []raftlabPiece
	isMap  bool
	// The oldest comes first.
	writes []raftlabWrite
}

type raftlabPiece struct {
	memory []byte
	was    string
}

type raftlabWrite struct {
	// The index or key of the only item that has changed; otherwise empty.
	index           string
	text            string
	statement, step int
	previousStep    int
	// The statement that has written, and then those that have called its function.
	sites []int
}

// Takes the variable as it is now.
func (variable *raftlabVariable) watch(holder reflect.Value) {
	watched, value := &variable.watched, holder
	watched.holder, watched.pieces = holder, watched.pieces[:0]
	for _, field := range variable.path {
		if value = value.Field(field); value.Kind() == reflect.Ptr {
			watched.add(value, 1)
			if value = value.Elem(); !value.IsValid() {
				break
			}
		}
	}
	watched.add(value, 1)
	inside := reflect.Indirect(raftlabInside(value))
	if value.Kind() == reflect.Interface && inside.Kind() != reflect.Struct {
		watched.add(inside, 1)
	}
	if inside.Kind() == reflect.Slice && inside.Len() > 0 && inside.Len() <= raftlabMaxListItems {
		watched.add(inside.Index(0), inside.Len())
	}
	watched.isMap = inside.Kind() == reflect.Map
	watched.text = string(raftlabAppendValue(nil, inside))
}

// Adds the memory of so many values, from the first on.
func (watched *raftlabWatched) add(first reflect.Value, count int) {
	if !first.CanAddr() {
		return
	}
	if size := int(first.Type().Size()) * count; size > 0 && size <= raftlabLargestPiece {
		memory := (*[raftlabLargestPiece]byte)(unsafe.Pointer(first.UnsafeAddr()))[:size:size]
		watched.pieces = append(watched.pieces, raftlabPiece{memory, string(memory)})
	}
}

func (watched *raftlabWatched) isTouched() bool {
	for i := range watched.pieces {
		if piece := &watched.pieces[i]; string(piece.memory) != piece.was {
			return true
		}
	}
	return false
}

// The writer is nil if it is not known who has run since the last look.
func raftlabNoteWrites(variables []raftlabVariable, writer *raftlabRoutine, readsMaps bool) {
	for i := range variables {
		variable := &variables[i]
		if watched := &variable.watched; watched.isTouched() || readsMaps && watched.isMap {
			before := watched.text
			if variable.watch(watched.holder); watched.text != before {
				watched.noteWrite(writer, before)
			}
		}
		if len(variable.inner) > 0 {
			raftlabNoteWrites(variable.inner, writer, readsMaps)
		}
	}
}

func (watched *raftlabWatched) noteWrite(writer *raftlabRoutine, before string) {
	if writer == nil {
		watched.writes = nil
		return
	}
	frames := writer.frames
	write := raftlabWrite{index: raftlabChangedIndex(before, watched.text), text: watched.text}
	write.statement, write.step = frames[len(frames)-1].statement, writer.step
	write.sites, write.previousStep = writer.sites(), writer.previousStep
	kept := watched.writes[:0]
	for _, each := range watched.writes {
		if each.sites[0] != write.sites[0] || each.index != write.index {
			kept = append(kept, each)
		}
	}
	if len(kept) == raftlabMaxWrites {
		kept = kept[1:]
	}
	watched.writes = append(kept, write)
}

// Compares two texts such as [1, 2] or {0: 1}. A string in them may have any characters, so we do not try.
func raftlabChangedIndex(before string, after string) string {
	isMap := after[0] == '{'
	if !isMap && after[0] != '[' || before[0] != after[0] || before == "[]" || strings.Contains(before+after, `"`) {
		return ""
	}
	old, items := strings.Split(before[1:len(before)-1], ", "), strings.Split(after[1:len(after)-1], ", ")
	var changed []string
	for i, item := range items {
		if isMap && !strings.Contains(", "+strings.Join(old, ", ")+", ", ", "+item+", ") {
			changed = append(changed, strings.Split(item, ":")[0])
		} else if !isMap && len(old) == len(items) && old[i] != item {
			changed = append(changed, strconv.Itoa(i))
		}
	}
	if len(changed) != 1 || after == "[]" {
		return ""
	}
	return changed[0]
}

// Is called at each reading of a variable. Returns the writes since the last one, if they explain its text.
func (variable *raftlabVariable) takeWrites(holder reflect.Value) []raftlabWrite {
	watched := &variable.watched
	writes, isExplained := watched.writes, watched.text == variable.text
	watched.writes = nil
	if !isExplained || watched.holder != holder {
		variable.watch(holder)
		return nil
	}
	return writes
}

func (record raftlabRecord) withWrites(writes []raftlabWrite) raftlabRecord {
	record = record.withInt(len(writes))
	for _, write := range writes {
		record = record.withText(write.index).withText(write.text)
		record = record.withInt(write.statement).withInt(write.step).withInts(write.sites).withInt(write.previousStep)
	}
	return record
}
