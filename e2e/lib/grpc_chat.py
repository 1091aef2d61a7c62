"""grpc_chat.py HOST CA_FILE: calls the gRPC service of samples/chat through an edge, and fails if a result is wrong."""

import os
import queue
import sys
from pathlib import Path

import grpc

TIMEOUT = 60


def main() -> None:
    credentials = grpc.ssl_channel_credentials(Path(sys.argv[2]).read_bytes())
    with grpc.secure_channel(f"{sys.argv[1]}:443", credentials) as channel:
        # The large message exceeds the flow control windows.
        for message in (b"hello", os.urandom(3_000_000)):
            assert channel.unary_unary("/chat.Chat/Echo")(message, timeout=TIMEOUT) == message

        try:
            channel.unary_unary("/chat.Chat/Refuse")(b"", timeout=TIMEOUT)
            sys.exit("the call was not refused")
        except grpc.RpcError as error:
            assert (error.code(), error.details()) == (grpc.StatusCode.NOT_FOUND, "no such room"), error

        # Each message is sent only after the reply to the previous one, so neither direction may be buffered.
        outbox: queue.Queue[bytes | None] = queue.Queue()
        replies = channel.stream_stream("/chat.Chat/Talk")(iter(outbox.get, None), timeout=TIMEOUT)
        for number in range(20):
            outbox.put(b"%d" % number)
            assert next(replies) == b"%d" % number
        outbox.put(None)
        assert list(replies) == [] and replies.code() == grpc.StatusCode.OK
    print("unary, large, error status and streaming calls work")


main()
