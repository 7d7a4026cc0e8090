"""The commands of encoded.yaml."""

import base64
import json
import sys
import zlib

for line in sys.stdin:
    value = json.loads(line)["value"]
    if sys.argv[1] == "encode":
        print(json.dumps({"value": base64.b64encode(zlib.compress(value.encode())).decode()}))
    else:
        print(json.dumps({"value": zlib.decompress(base64.b64decode(value)).decode()}))
