# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""The line protocol of ../README.md for the Python SDK's Channel client. The argument is the SDK's directory."""
import importlib
import json
import pathlib
import sys
from typing import Any

SDK = pathlib.Path(sys.argv[1])


def connect(peer: str, certificates: str) -> object:
    # The SDK imports its settings as a module, and logs below the working directory.
    pathlib.Path("client_config.py").write_bytes((SDK / "client_config.py.template").read_bytes())
    sys.path[:0] = [".", str(SDK)]
    config = importlib.import_module("client_config").client_config
    config.client_protocol = "channel"
    config.channel_host, port = peer.split(":")
    config.channel_port = int(port)
    config.channel_ca = f"{certificates}/ca.crt"
    config.channel_node_cert = f"{certificates}/sdk.crt"
    config.channel_node_key = f"{certificates}/sdk.key"
    config.account_keyfile_path = str(SDK / "bin/accounts")
    return importlib.import_module("client.bcosclient").BcosClient()


def execute(clients: list[Any], request: dict[str, Any]) -> object:
    if request["command"] == "connect":
        clients.append(connect(request["peer"], request["certificates"]))
        return len(clients) - 1
    client = clients[request["connection"]]
    if request["command"] == "send":
        return client.sendRawTransactionGetReceipt(request.get("to", ""), None, None, bin_data=request["data"])
    if request["command"] == "call":
        return {"output": client.call(request["to"], [request["abi"]], request["abi"]["name"], request["args"])[0]}
    raise ValueError(f"unknown command {request['command']}")


def main() -> None:
    clients: list[Any] = []
    for line in sys.stdin:
        try:
            print(json.dumps({"result": execute(clients, json.loads(line))}), flush=True)
        except Exception as error:
            print(json.dumps({"error": repr(error)}), flush=True)


main()
