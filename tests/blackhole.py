"""A loopback proxy that can drop connections silently, like a firewall that has lost its state."""

import select
import socket
import threading
from contextlib import suppress
from socketserver import ThreadingTCPServer


class Proxy(ThreadingTCPServer):
    """Forwards a free TCP port to the PostgreSQL socket in `folder`.

    The kernel still acknowledges packets on dropped connections, so TCP keepalives do not detect them.
    """

    daemon_threads = True
    request_queue_size = 128

    def __init__(self, folder):
        super().__init__(("127.0.0.1", 0), None)
        self.target = f"{folder}/.s.PGSQL.5432"
        self.port = self.server_address[1]
        self.clients = set()
        self.dropped = set()
        self.trigger = None
        """Drop the first connection that sends these bytes."""
        self.closed = threading.Event()
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def drop(self):
        """Discard all further traffic of the open connections. New connections work."""
        self.dropped |= self.clients

    @property
    def stalled(self):
        """The dropped connections that their clients have not closed yet."""
        return self.dropped & self.clients

    def server_close(self):
        self.closed.set()
        self.shutdown()
        super().server_close()

    def finish_request(self, client, address):
        with socket.socket(socket.AF_UNIX) as server:
            self.clients.add(client)
            with suppress(OSError):
                client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                server.connect(self.target)
                self._forward(client, server)
                while client in self.dropped and client.recv(65536):
                    pass
            self.clients.remove(client)
            if client in self.dropped:
                self._discard(server)  # the server must not learn that the client has gone

    def _discard(self, server):
        """Read until the server or the proxy closes. A backend that is blocked in a write cannot shut down."""
        server.settimeout(0.1)
        while not self.closed.is_set():
            with suppress(TimeoutError, ConnectionError):
                if not server.recv(65536):
                    return

    def _forward(self, client, server):
        ends = {client.fileno(): (client, server), server.fileno(): (server, client)}
        poll = select.poll()
        for descriptor in ends:
            poll.register(descriptor, select.POLLIN)
        while True:
            source, target = ends[poll.poll()[0][0]]
            data = source.recv(65536)
            if (trigger := self.trigger) and source is client and trigger in data:
                self.trigger = None
                self.dropped.add(client)
            if not data or client in self.dropped:
                return
            target.sendall(data)
