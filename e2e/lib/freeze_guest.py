"""freeze_guest.py SOCKET: freezes a guest's file systems through its QEMU guest agent, and leaves them frozen."""

import json
import socket
import sys


def main() -> None:
    with socket.socket(socket.AF_UNIX) as port:
        port.settimeout(120)
        port.connect(sys.argv[1])
        answers = port.makefile("rb")
        port.sendall(b'\xff{"execute": "guest-sync-delimited", "arguments": {"id": 1}}\n')
        while not answers.readline().endswith(b'\xff{"return": 1}\n'):
            pass
        port.sendall(b'{"execute": "guest-fsfreeze-freeze"}\n')
        if not json.loads(answers.readline()).get("return"):
            sys.exit("the guest did not freeze")


if __name__ == "__main__":
    main()
