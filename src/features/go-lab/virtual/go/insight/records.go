package labrpc

// Writes the records that insight-records.ts reads. They have the form of the recorder's other records, but
// cannot use its buffer, which belongs to its lock.

import (
	"encoding/binary"
	"time"
)

type raftlabRecord []byte

func raftlabNewRecord(kind byte) raftlabRecord {
	record := make(raftlabRecord, 17, 256)
	record[4] = kind
	binary.LittleEndian.PutUint32(record[5:], raftlab.pid)
	binary.LittleEndian.PutUint64(record[9:], uint64(time.Now().UnixNano()/1000))
	return record
}

func (record raftlabRecord) withInt(value int) raftlabRecord {
	var room [binary.MaxVarintLen64]byte
	return append(record, room[:binary.PutVarint(room[:], int64(value))]...)
}

func (record raftlabRecord) withText(text string) raftlabRecord {
	return append(record.withInt(len(text)), text...)
}

func (record raftlabRecord) withInts(values []int) raftlabRecord {
	record = record.withInt(len(values))
	for _, value := range values {
		record = record.withInt(value)
	}
	return record
}

// Counts the records of one kind. With limits of their own, they leave room for the messages.
type raftlabQuota struct {
	what           string
	records, bytes int
	isUsedUp       bool
}

const (
	raftlabMaxRecords = 200000
	raftlabMaxBytes   = 32 << 20
)

func (quota *raftlabQuota) isOpen() bool { return raftlab.file != nil && !quota.isUsedUp }

// Writes the record, or else a record that says that the limit is reached.
func (quota *raftlabQuota) write(record raftlabRecord) {
	if quota.records == raftlabMaxRecords || quota.bytes > raftlabMaxBytes {
		quota.isUsedUp = true
		record = raftlabNewRecord('l').withText(quota.what).withInt(quota.records)
	}
	quota.records++
	quota.bytes += len(record)
	binary.LittleEndian.PutUint32(record, uint32(len(record)))
	raftlab.file.Write(record)
}
