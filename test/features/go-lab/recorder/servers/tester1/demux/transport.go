// Package demux sends numbered calls through a socket.
package demux

import (
	"encoding/gob"
	"net"
)

// Ttag tells which call a reply answers.
type Ttag int

// TransportI is one end of a socket.
type TransportI interface {
	ReadCall() (Ttag, []byte, bool, error)
	WriteCall(Ttag, []byte, bool) error
}

type wire struct {
	in  *gob.Decoder
	out *gob.Encoder
}

type parcel struct {
	Number Ttag
	Text   []byte
}

// NewTransport wraps a socket.
func NewTransport(socket net.Conn) TransportI {
	return wire{gob.NewDecoder(socket), gob.NewEncoder(socket)}
}

func (w wire) ReadCall() (Ttag, []byte, bool, error) {
	p := parcel{}
	err := w.in.Decode(&p)
	return p.Number, p.Text, err == nil, err
}

func (w wire) WriteCall(number Ttag, text []byte, _ bool) error {
	return w.out.Encode(parcel{number, text})
}
