package labrpc

// The value of a variable as a short text. No method of the student is called for it: a String method may
// take a lock, or panic.

import (
	"reflect"
	"sort"
	"strconv"
	"strings"
	"time"
)

const (
	raftlabMaxListItems   = 9
	raftlabMaxStringBytes = 60
)

var raftlabDuration = reflect.TypeOf(time.Duration(0))

// The type to which a pointer leads; any other type itself.
func raftlabTarget(of reflect.Type) reflect.Type {
	if of.Kind() == reflect.Ptr {
		return of.Elem()
	}
	return of
}

func raftlabIsPlain(of reflect.Type) bool {
	kind := of.Kind()
	return kind >= reflect.Bool && kind <= reflect.Float64 || kind == reflect.String || raftlabIsAtomic(of)
}

// Each of these types has its value in its last field.
func raftlabIsAtomic(of reflect.Type) bool {
	return of.Kind() == reflect.Struct && of.PkgPath() == "sync/atomic" && !strings.HasPrefix(of.Name(), "Pointer")
}

// Whether a field of this type is shown as one value.
func raftlabIsShown(of reflect.Type) bool {
	switch of.Kind() {
	case reflect.Slice, reflect.Array, reflect.Map:
		// Lists of peers, channels, locks or timers say nothing about the state of a node.
		item := raftlabTarget(of.Elem())
		isOfLibrary := item.Kind() == reflect.Struct && (item.PkgPath() == "sync" || item.PkgPath() == "time")
		return !isOfLibrary && item.Kind() != reflect.Chan && item.Kind() != reflect.Func && item.Name() != "ClientEnd"
	case reflect.Interface:
		return of.NumMethod() == 0
	}
	return raftlabIsPlain(of)
}

// The value in an atomic or in an interface; any other value itself.
func raftlabInside(value reflect.Value) reflect.Value {
	if value.Kind() == reflect.Struct && raftlabIsAtomic(value.Type()) {
		isBool := value.Type().Name() == "Bool"
		if value = value.Field(value.NumField() - 1); isBool {
			return reflect.ValueOf(value.Uint() != 0)
		}
	}
	if value.Kind() == reflect.Interface {
		return value.Elem()
	}
	return value
}

// The name of the student's type, whose constants may name the value; empty for a type of Go.
func raftlabOwnTypeOf(value reflect.Value) string {
	if !value.IsValid() || value.Type().PkgPath() == "" {
		return ""
	}
	return value.Type().Name()
}

func raftlabAppendValue(text []byte, value reflect.Value) []byte {
	switch kind := value.Kind(); {
	case kind == reflect.Invalid:
		return append(text, "nil"...)
	case kind == reflect.Bool:
		return strconv.AppendBool(text, value.Bool())
	case kind == reflect.Int64 && value.Type() == raftlabDuration:
		return append(text, time.Duration(value.Int()).String()...)
	case kind <= reflect.Int64:
		return strconv.AppendInt(text, value.Int(), 10)
	case kind <= reflect.Uintptr:
		return strconv.AppendUint(text, value.Uint(), 10)
	case kind <= reflect.Float64:
		return strconv.AppendFloat(text, value.Float(), 'g', -1, value.Type().Bits())
	case kind == reflect.String:
		return strconv.AppendQuote(text, raftlabCut(value.String(), raftlabMaxStringBytes))
	case kind == reflect.Slice || kind == reflect.Array:
		return raftlabAppendList(text, value)
	case kind == reflect.Map:
		return raftlabAppendMap(text, value)
	}
	// Only an interface can hold anything else. Its type may be the role, such as Leader.
	if name := value.Type().Name(); name != "" {
		return append(text, name...)
	}
	return append(text, value.Type().String()...)
}

func raftlabCut(text string, maxBytes int) string {
	if len(text) <= maxBytes {
		return text
	}
	return strings.ToValidUTF8(text[:maxBytes], "") + "…"
}

func raftlabAppendList(text []byte, list reflect.Value) []byte {
	item := list.Type().Elem()
	if item.Kind() == reflect.Uint8 && item.PkgPath() == "" {
		return raftlabAppendLength(text, list, " byte")
	}
	if list.Len() > raftlabMaxListItems || !raftlabIsPlain(item) {
		return raftlabAppendLength(text, list, " item")
	}
	text = append(text, '[')
	for i := 0; i < list.Len(); i++ {
		if i > 0 {
			text = append(text, ", "...)
		}
		text = raftlabAppendValue(text, raftlabInside(list.Index(i)))
	}
	return append(text, ']')
}

func raftlabAppendMap(text []byte, all reflect.Value) []byte {
	if of := all.Type(); all.Len() > raftlabMaxListItems || !raftlabIsPlain(of.Key()) || !raftlabIsPlain(of.Elem()) {
		return raftlabAppendLength(text, all, " item")
	}
	var pairs []string
	for at := all.MapRange(); at.Next(); {
		key := append(raftlabAppendValue(nil, at.Key()), ": "...)
		pairs = append(pairs, string(raftlabAppendValue(key, raftlabInside(at.Value()))))
	}
	sort.Strings(pairs)
	return append(text, "{"+strings.Join(pairs, ", ")+"}"...)
}

func raftlabAppendLength(text []byte, list reflect.Value, unit string) []byte {
	text = append(strconv.AppendInt(text, int64(list.Len()), 10), unit...)
	if list.Len() == 1 {
		return text
	}
	return append(text, 's')
}
