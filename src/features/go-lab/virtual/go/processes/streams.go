package sockrpc

// A tester whose transport we do not know reads and writes bytes, as with a real socket.

type raftlabTag int

func (c *raftlabConnection) Write(data []byte) (int, error) {
	if err := c.WriteCall(0, append([]byte(nil), data...), true); err != nil {
		return 0, err
	}
	return len(data), nil
}

func (c *raftlabConnection) Read(into []byte) (count int, err error) {
	for len(c.unread) == 0 && err == nil {
		_, c.unread, _, err = c.ReadCall()
	}
	count = copy(into, c.unread)
	c.unread = c.unread[count:]
	return count, err
}
