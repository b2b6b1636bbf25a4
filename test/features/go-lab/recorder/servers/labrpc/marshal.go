package labrpc

import (
	"bytes"
	"encoding/gob"
)

// Marshall turns a value into bytes.
func Marshall(value interface{}) []byte {
	text := new(bytes.Buffer)
	if err := gob.NewEncoder(text).Encode(value); err != nil {
		panic(err)
	}
	return text.Bytes()
}

// Unmarshall turns bytes into a value.
func Unmarshall(text []byte, value interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(text)).Decode(value); err != nil {
		panic(err)
	}
}
