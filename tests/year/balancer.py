"""A load balancer in front of the nodes."""

import itertools

import httpx

from waiting import STUCK_SECS, Failure, attempts

UNAVAILABLE = (429, 502, 503, 504)


class Balancer(httpx.BaseTransport):
    """Sends each request to the next node. While it gets no answer, it repeats the request, with the same idempotency key."""

    def __init__(self, ports: list[int], client_address: str | None = None) -> None:
        self._ports = itertools.cycle(ports)
        # There are thousands of guests, so they keep no connections. Nothing here uses TLS, and loading its roots is slow.
        limits = httpx.Limits(max_keepalive_connections=0 if client_address else None)
        self._transport = httpx.HTTPTransport(verify=False, limits=limits, local_address=client_address)

    def handle_request(self, request: httpx.Request) -> httpx.Response:
        original, why = request.url, ""
        request.read()
        try:
            for _ in attempts(STUCK_SECS):
                request.url = original.copy_with(port=next(self._ports))
                try:
                    response = self._transport.handle_request(request)
                    response.read()
                except httpx.TransportError as error:
                    why = repr(error)
                    continue
                if response.status_code not in UNAVAILABLE:
                    return response
                why = f"{response.status_code} {response.text[:300]}"
        finally:
            request.url = original
        raise Failure(f"{request.method} {original.path} stays unavailable: {why}")
