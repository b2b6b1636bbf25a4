"""Raft Lab's shim for raftos. Python loads it at its start, because its folder is on PYTHONPATH.

raftos encrypts each message and sends it over UDP. With this shim, the message goes to Raft Lab's
router instead, as a line of JSON on one connection to 127.0.0.1. Nothing else of raftos changes.
The shim must run in Python 3.5, as raftos does.
"""
import importlib
import os
import sys

LARGEST_DATAGRAM = 65507
DEPTH_LIMIT = 32


class Sender(tuple):
    """The address that a message came from. raftos sends the reply to this very object."""

    message = None


def plain(value, depth=0):
    """The value as strict JSON can hold it. Only Raft Lab reads this; the receiver gets the packed bytes."""
    if depth > DEPTH_LIMIT:
        return '...'
    if isinstance(value, dict):
        return {str(key): plain(each, depth + 1) for key, each in value.items()}
    if isinstance(value, (list, tuple)):
        return [plain(each, depth + 1) for each in value]
    if value is None or isinstance(value, (str, int)):
        return value
    if isinstance(value, float) and abs(value) < float('inf'):
        return value
    return repr(value)


def reroute(udp_protocol, port, token):
    """Replaces the two methods with which raftos sends and receives."""
    # Each Python that a node starts loads the shim, so only one that uses raftos pays for these.
    import asyncio
    import base64
    import errno
    import json

    class Link(asyncio.Protocol):
        def __init__(self, udp):
            self.udp = udp
            self.unread = b''

        def data_received(self, data):
            *lines, self.unread = (self.unread + data).split(b'\n')
            for line in lines:
                # An exception in raftos then costs one message, as it does with a datagram.
                asyncio.get_event_loop().call_soon(self.receive, json.loads(line.decode()))

        def receive(self, line):
            if self.udp.transport.is_closing():
                return
            data = self.udp.serializer.unpack(base64.b64decode(line['packed']))
            data['sender'] = Sender((line['host'], line['port']))
            data['sender'].message = line['message']
            try:
                self.udp.request_handler(data)
            except AttributeError as error:
                if "no attribute 'InvalidStateError'" not in str(error):
                    raise
                # From Python 3.8 on, this comes at each applied entry. Its stacks would bury the node's output.
                print('AttributeError: {}'.format(error), file=sys.stderr)

    def fits_datagram(udp, packed):
        if len(packed) < LARGEST_DATAGRAM // 2:
            return True
        cryptor = getattr(udp, 'cryptor', None)
        return len(cryptor.encrypt(packed) if cryptor else packed) <= LARGEST_DATAGRAM

    async def start(udp):
        loop = asyncio.get_event_loop()
        router, _ = await loop.create_connection(lambda: Link(udp), '127.0.0.1', port)

        def write(address, **fields):
            line = dict(fields, host=address[0], port=address[1])
            router.write(json.dumps(line).encode() + b'\n')

        write(udp.transport.get_extra_info('sockname'), token=token)
        while not udp.transport.is_closing():
            request = await udp.queue.get()
            data, destination = request['data'], request['destination']
            packed = udp.serializer.pack(data)
            if not fits_datagram(udp, packed):
                udp.error_received(OSError(errno.EMSGSIZE, os.strerror(errno.EMSGSIZE)))
                continue
            write(
                destination,
                values=plain(data),
                packed=base64.b64encode(packed).decode(),
                replyTo=getattr(destination, 'message', None),
            )
        router.close()

    udp_protocol.start = start
    # A node that still runs in some terminal must not take part unseen.
    udp_protocol.datagram_received = lambda udp, data, sender: None


class NetworkFinder:
    """Lets Python find `raftos.network` as usual, and changes the module once it is loaded."""

    def __init__(self, port, token):
        self.port = port
        self.token = token

    def find_spec(self, name, path=None, target=None):
        if name.split('.')[-2:] != ['raftos', 'network']:
            return None
        finders = [each for each in sys.meta_path if each is not self and hasattr(each, 'find_spec')]
        spec = next(filter(None, (each.find_spec(name, path, target) for each in finders)), None)
        if spec is not None:
            spec.loader = NetworkLoader(spec.loader, self)
        return spec


class NetworkLoader:
    def __init__(self, loader, finder):
        self.loader = loader
        self.finder = finder

    def __getattr__(self, name):
        return getattr(self.loader, name)

    def create_module(self, spec):
        return None

    def exec_module(self, module):
        # `setup.py install` puts raftos into a zipped egg, whose loader has no exec_module before 3.10.
        exec(self.loader.get_code(module.__name__), module.__dict__)
        reroute(module.UDPProtocol, self.finder.port, self.finder.token)


def load_hidden_sitecustomize():
    """Python loads only the first module of this name, and the user or the system may have one too."""
    here = os.path.dirname(os.path.abspath(__file__))
    sys.path[:] = [folder for folder in sys.path if os.path.abspath(folder) != here]
    shim = sys.modules.pop(__name__)
    try:
        importlib.import_module(__name__)
    except ImportError as error:
        if error.name != __name__:
            raise
    finally:
        sys.modules.setdefault(__name__, shim)


if 'RAFT_LAB_ROUTER_PORT' in os.environ:
    sys.meta_path.insert(
        0, NetworkFinder(int(os.environ['RAFT_LAB_ROUTER_PORT']), os.environ['RAFT_LAB_NODE_TOKEN'])
    )
load_hidden_sitecustomize()
