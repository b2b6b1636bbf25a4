package labrpc

// Which fields of the struct Raft are variables, and when they are read.

import (
	"reflect"
	"unsafe"
)

const raftlabDeepestStruct = 3

var raftlabChanges = raftlabQuota{what: "changes"}

type raftlabVariable struct {
	name string
	path raftlabPath
	// As it was recorded last; empty before that.
	text string
	// The structs around it, from Raft inwards.
	structs []reflect.Type
	// Some Rafts keep their role in an interface, with a struct for each role. These are its type and its fields.
	held  reflect.Type
	inner []raftlabVariable
	// Its writes since it was read last.
	watched raftlabWatched
}

// The way from a struct to a field inside it: the number of one field in each struct.
type raftlabPath []int

func (path raftlabPath) to(field int) raftlabPath { return append(path[:len(path):len(path)], field) }

// Follows pointers, too. The result is not valid if one of them is nil.
func (path raftlabPath) from(value reflect.Value) reflect.Value {
	for _, field := range path {
		if value = reflect.Indirect(value.Field(field)); !value.IsValid() {
			break
		}
	}
	return value
}

// The first lock of a struct is the one that guards it, as in the lab's skeleton.
func raftlabLockIn(holder reflect.Type, path raftlabPath) raftlabPath {
	for i := 0; i < holder.NumField(); i++ {
		of := holder.Field(i).Type
		if name := raftlabTarget(of).String(); raftlabIsMutex(name) || name == "sync.Locker" {
			return path.to(i)
		}
		if of.Kind() == reflect.Struct && of.PkgPath() != "sync" {
			if found := raftlabLockIn(of, path.to(i)); found != nil {
				return found
			}
		}
	}
	return nil
}

func raftlabIsMutex(name string) bool { return name == "sync.Mutex" || name == "sync.RWMutex" }

// Lists the variables of the last struct. Each struct lies in the one before it, and the first is Raft.
func raftlabFieldsOf(structs []reflect.Type, prefix string, path raftlabPath) (found []raftlabVariable) {
	holder := structs[len(structs)-1]
	for i := 0; i < holder.NumField(); i++ {
		field := holder.Field(i)
		of := raftlabTarget(field.Type)
		if field.Name == "_" || field.Name == "peers" && len(structs) == 1 {
			continue
		}
		if raftlabIsShown(of) || of.Kind() == reflect.Interface && of.PkgPath() == structs[0].PkgPath() {
			found = append(found, raftlabVariable{name: prefix + field.Name, path: path.to(i), structs: structs})
		} else if raftlabIsOwnStruct(of, structs) {
			inner := prefix + field.Name + "."
			if field.Anonymous {
				inner = prefix
			}
			found = append(found, raftlabFieldsOf(raftlabAndStruct(structs, of), inner, path.to(i))...)
		}
	}
	return found
}

func raftlabAndStruct(structs []reflect.Type, inner reflect.Type) []reflect.Type {
	return append(structs[:len(structs):len(structs)], inner)
}

// Timers, loggers and the like belong to other packages, and the persister belongs to the tester.
func raftlabIsOwnStruct(of reflect.Type, structs []reflect.Type) bool {
	for _, outer := range structs {
		if outer == of {
			return false
		}
	}
	isOwn := of.PkgPath() == structs[0].PkgPath() && of.Name() != "Persister" || of.Name() == ""
	return of.Kind() == reflect.Struct && isOwn && len(structs) <= raftlabDeepestStruct
}

// Reads every node whose lock is free, or is the one that is being unlocked. Under its lock, a node may be
// half way through a change, such as in a new term but still with its old role.
func raftlabReadVariables(unlocked uintptr) {
	// A deferred Unlock comes before the probe that follows the last statement.
	if raftlabOwnRoutine() != nil {
		raftlabCatchUp()
	}
	for _, life := range raftlabRunning {
		if life.isReadable() && !raftlabIsLocked(life, unlocked) {
			raftlabRecordChanges(life)
		}
	}
}

func (life *raftlabLife) isReadable() bool {
	return life.raft.IsValid() && life.net == raftlab.net && raftlabChanges.isOpen()
}

func raftlabIsLocked(life *raftlabLife, unlocked uintptr) bool {
	lock := life.lock.from(life.raft)
	if lock.Kind() == reflect.Interface {
		if lock = reflect.Indirect(lock.Elem()); lock.IsValid() && !raftlabIsMutex(lock.Type().String()) {
			return false
		}
	}
	if life.lock == nil || !lock.CanAddr() || lock.UnsafeAddr() == unlocked {
		return false
	}
	// Both kinds of locks begin with a word whose lowest bit is set while a writer holds them.
	return *(*int32)(unsafe.Pointer(lock.UnsafeAddr()))&1 != 0
}

type raftlabChange struct {
	name, ownType, text string
	writes              []raftlabWrite
}

func raftlabRecordChanges(life *raftlabLife) {
	changes := raftlabAppendChanges(nil, life.variables, life.raft)
	if len(changes) == 0 {
		return
	}
	record := raftlabNewRecord('c').withInt(life.node)
	step := 0
	for _, change := range changes {
		record = record.withText(change.name).withText(change.ownType).withText(change.text)
		record = record.withWrites(change.writes)
		for _, write := range change.writes {
			if write.step > step {
				step = write.step
			}
		}
	}
	raftlabRecordPosition(step)
	raftlabChanges.write(record)
}

// Most readings find no change, so they share this memory.
var raftlabScratch []byte

func raftlabAppendChanges(changes []raftlabChange, variables []raftlabVariable, holder reflect.Value) []raftlabChange {
	for i := range variables {
		variable := &variables[i]
		value := reflect.Indirect(raftlabInside(variable.path.from(holder)))
		raftlabScratch = raftlabAppendValue(raftlabScratch[:0], value)
		hasChanged := string(raftlabScratch) != variable.text
		if hasChanged {
			variable.text = string(raftlabScratch)
		}
		if writes := variable.takeWrites(holder); hasChanged {
			changes = append(changes, raftlabChange{variable.name, raftlabOwnTypeOf(value), variable.text, writes})
		}
		var held reflect.Type
		if value.Kind() == reflect.Struct {
			held = value.Type()
		}
		if held != variable.held {
			changes = raftlabAppendGone(changes, variable.inner)
			variable.held, variable.inner = held, nil
			if held != nil && raftlabIsOwnStruct(held, variable.structs) {
				variable.inner = raftlabFieldsOf(raftlabAndStruct(variable.structs, held), variable.name+".", nil)
			}
		}
		changes = raftlabAppendChanges(changes, variable.inner, value)
	}
	return changes
}

// A variable that is gone has an empty text.
func raftlabAppendGone(changes []raftlabChange, variables []raftlabVariable) []raftlabChange {
	for _, variable := range variables {
		changes = raftlabAppendGone(append(changes, raftlabChange{name: variable.name}), variable.inner)
	}
	return changes
}
