"""Print the OpenAPI document without starting a server."""

import json

from parley.settings import load_settings
from serving.app import create_app

if __name__ == "__main__":
    print(json.dumps(create_app(load_settings()).openapi()))
