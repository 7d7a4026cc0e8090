"""Publishes each order and then responds. Its arguments make it assign ids, store orders, or fail after a restart."""

import http.server
import json
import os
import sys
import uuid

from common import DATA, producer, restarted

sink, rows = producer(), open(DATA / "rows", "ab", buffering=0)
failing = "fail" in sys.argv and restarted()


class Orders(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        order = self.rfile.read(int(self.headers["Content-Length"]))
        if failing:
            self.send_error(503)
            return
        if "assign" in sys.argv:
            order = json.dumps({"id": str(uuid.uuid4())}).encode()
        if "store" in sys.argv:
            rows.write(order + b"\n")
        sink.produce("invoices", order)
        sink.flush()
        self.send_response(201)
        self.end_headers()
        self.wfile.write(order)


http.server.HTTPServer(("127.0.0.1", int(os.environ["SUNDER_PORT"])), Orders).serve_forever()
