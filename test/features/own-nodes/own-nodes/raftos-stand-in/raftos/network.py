import asyncio
import json


class Serializer:
    pack = staticmethod(lambda data: json.dumps(data).encode())
    unpack = staticmethod(json.loads)


class Cryptor:
    """Makes a message a third longer, as real encryption does."""

    encrypt = staticmethod(lambda packed: packed + bytes(len(packed) // 3))


class UDPProtocol(asyncio.DatagramProtocol):
    serializer = Serializer
    cryptor = Cryptor

    def __init__(self, queue, request_handler):
        self.queue = queue
        self.request_handler = request_handler

    def connection_made(self, transport):
        self.transport = transport
        self.sending = asyncio.ensure_future(self.start())

    async def start(self):
        print('the shim is missing')

    def error_received(self, error):
        print('error', error.strerror)
