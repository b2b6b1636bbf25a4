"""node.py PORT PEER-PORT: sends its peer the message that each line of stdin names, and answers `ask`."""
import asyncio
import sys

from raftos.network import UDPProtocol

port, peer = map(int, sys.argv[1:])
messages = {
    'ask': {'type': 'ask', 'long': 2**64 + 1, 'odd': float('nan')},
    'fail': {'type': 'fail'},
    'apply': {'type': 'apply'},
    'large': {'type': 'large', 'text': 'x' * 60000},
}


async def main():
    queue = asyncio.Queue()

    def handle(data):
        if data['type'] == 'fail':
            raise ValueError('a bug in the handler')
        if data['type'] == 'apply':
            raise AttributeError("module 'asyncio.futures' has no attribute 'InvalidStateError'")
        print('got', data['type'], data.get('long'), data.get('odd'), '{}:{}'.format(*data['sender']))
        if data['type'] == 'ask':
            queue.put_nowait({'data': {'type': 'answer'}, 'destination': data['sender']})

    loop = asyncio.get_running_loop()
    await loop.create_datagram_endpoint(lambda: UDPProtocol(queue, handle), ('127.0.0.1', port))
    # A message to the node itself shows that the shim is connected.
    queue.put_nowait({'data': {'type': 'ready'}, 'destination': ('127.0.0.1', port)})
    while name := (await loop.run_in_executor(None, sys.stdin.readline)).strip():
        queue.put_nowait({'data': messages[name], 'destination': ('127.0.0.1', peer)})


asyncio.run(main())
