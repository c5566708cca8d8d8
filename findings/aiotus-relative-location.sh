#!/bin/sh
# aiotus 1.1.0 (Python client for resumable uploads, TUS 1.0.0) cannot upload to a server whose creation response has a relative Location,
# such as "/files/1". The protocol allows this, and browser clients resolve it. aiotus logs the reason and returns None without raising. The
# same upload works with an absolute URL.
#
# Seen: relative: None, 0 bytes stored; absolute: 10 bytes stored.
# Needs Python 3.9 or newer with pip. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
python3 -m venv "$work/venv"
"$work/venv/bin/pip" -q install aiotus==1.1.0 aiohttp==3.14.5
cat > "$work/upload.py" <<'PYTHON'
import asyncio, io, logging, threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import aiotus

logging.disable(logging.CRITICAL)


class Uploads(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    content = b""
    location = ""

    def log_message(self, *line):
        pass

    def answer(self, status, **headers):
        self.send_response(status)
        self.send_header("Tus-Resumable", "1.0.0")
        self.send_header("Content-Length", "0")
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()

    def body(self):
        return self.rfile.read(int(self.headers.get("Content-Length") or 0))

    def do_POST(self):
        self.body()
        Uploads.content = b""
        self.answer(201, Location=Uploads.location)

    def do_HEAD(self):
        self.answer(200, Upload_Offset=str(len(Uploads.content)), Upload_Length="10")

    def do_PATCH(self):
        Uploads.content += self.body()
        self.answer(204, Upload_Offset=str(len(Uploads.content)))


server = ThreadingHTTPServer(("127.0.0.1", 0), Uploads)
threading.Thread(target=server.serve_forever, daemon=True).start()
origin = f"http://127.0.0.1:{server.server_port}"


def upload(location):
    Uploads.location = location
    return asyncio.run(aiotus.upload(origin + "/files", io.BytesIO(b"0123456789"), {}))


relative = upload("/files/1")
stored = len(Uploads.content)
absolute = upload(origin + "/files/1")
print(f"relative: {relative}, {stored} bytes stored; absolute: {len(Uploads.content)} bytes stored")
raise SystemExit(0 if relative is None and stored == 0 and absolute is not None and len(Uploads.content) == 10 else 1)
PYTHON
"$work/venv/bin/python" "$work/upload.py"
