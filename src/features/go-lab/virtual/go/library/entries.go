package gob

import (
	"math/bits"
	"reflect"
	raftlabRuntime "runtime"
	raftlabUnsafe "unsafe"
)

// A Raft sends and saves its whole log again and again, and gob looks up the type of each command anew. That
// is half of all the work in a test. So a list of entries whose commands are numbers takes a shorter way. It
// gives the same bytes, and takes the same virtual time.

func init() {
	encSliceHelper[reflect.Struct] = encEntrySlice
}

// In a shorter list, to look at the fields takes longer than it saves.
const fewestEntries = 8

// A field that gob sends: an integer with a sign, or an interface{}.
type entryField struct {
	offset uintptr
	// The bytes of the integer; 0 for an interface{}.
	width uintptr
}

// Like gob's own helpers, it writes nothing and answers false if the list is not of its kind.
func encEntrySlice(state *encoderState, list reflect.Value) bool {
	if list.Len() < fewestEntries {
		return false
	}
	fields, ok := fieldsOfEntry(list.Type().Elem())
	if !ok {
		return false
	}
	data, ofCommands := state.b.data, 0
	first, size := list.UnsafePointer(), list.Type().Elem().Size()
	for at, length := uintptr(0), uintptr(list.Len()); at < length; at++ {
		// A field with a zero is left out. Each other field begins with its distance from the one before.
		distance := byte(0)
		for _, field := range fields {
			distance++
			place := raftlabUnsafe.Add(first, at*size+field.offset)
			if field.width != 0 {
				if number := entryIntAt(place, field.width); number != 0 {
					data, distance = appendEntryInt(append(data, distance), number), 0
				}
				continue
			}
			switch command := (*(*interface{})(place)).(type) {
			case nil:
			case int:
				// The name and the number of its type, and then a message: its length, a zero and the value.
				data, distance = append(data, distance, 3, 'i', 'n', 't', byte(tInt)<<1, 0, 0), 0
				zero := len(data) - 1
				data = appendEntryInt(data, int64(command))
				data[zero-1] = byte(len(data) - zero)
				ofCommands += maxLength + len(data) - zero
			default:
				return false
			}
		}
		data = append(data, 0)
	}
	state.b.data = data
	raftlabRuntime.RaftLabEncoded(ofCommands)
	return true
}

func fieldsOfEntry(entry reflect.Type) (fields []entryField, ok bool) {
	for at := 0; at < entry.NumField(); at++ {
		field := entry.Field(at)
		if !field.IsExported() {
			continue
		}
		kind, width := field.Type.Kind(), uintptr(0)
		if kind == reflect.Int || kind == reflect.Int32 || kind == reflect.Int64 {
			width = field.Type.Size()
		}
		isCommand := kind == reflect.Interface && field.Type.NumMethod() == 0
		if width == 0 && !isCommand || userType(field.Type).externalEnc != 0 {
			return nil, false
		}
		fields = append(fields, entryField{field.Offset, width})
	}
	// A distance must fit into one byte.
	return fields, len(fields) < 0x80 && userType(entry).externalEnc == 0
}

func entryIntAt(place raftlabUnsafe.Pointer, width uintptr) int64 {
	if width == 4 {
		return int64(*(*int32)(place))
	}
	return *(*int64)(place)
}

// The lowest bit is the sign. Above 127, the negated count of the bytes comes first.
func appendEntryInt(data []byte, number int64) []byte {
	value := uint64(number<<1 ^ number>>63)
	if value < 0x80 {
		return append(data, byte(value))
	}
	count := (bits.Len64(value) + 7) / 8
	value <<= 64 - 8*count
	data = append(data, byte(-count), byte(value>>56), byte(value>>48), byte(value>>40), byte(value>>32),
		byte(value>>24), byte(value>>16), byte(value>>8), byte(value))
	return data[:len(data)-8+count]
}
