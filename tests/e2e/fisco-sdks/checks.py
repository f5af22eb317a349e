# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Checks a chain with the Python SDK's Bcos3Client. fisco-sdks.mjs prepares the working directory."""
# mypy: disable-error-code="import-not-found"
import json
import pathlib
from ctypes import byref

from bcos3sdk import precompile_def as builtin
from bcos3sdk.bcos3callbackfuture import BcosCallbackFuture
from bcos3sdk.bcos3client import Bcos3Client
from bcos3sdk.bcos3datadef import BcosResponse
from client.datatype_parser import DatatypeParser


def expect(expected: object, actual: object) -> None:
    assert expected == actual, f"expected {expected!r}, got {actual!r}"


def receive(future: BcosCallbackFuture) -> BcosResponse:
    timed_out, response = future.wait(30)
    assert not timed_out and not response.error, "no message arrived" if timed_out else response.detail()
    return response


def send(address: str, parser: DatatypeParser, function: str, *args: str) -> tuple[dict[str, object], object]:
    receipt = client.sendRawTransaction(address, parser.contract_abi, function, args)
    expect(0, receipt["status"])
    return receipt, parser.parse_output(function, receipt["output"])


client = Bcos3Client()
counter = DatatypeParser("contracts/Counter.abi")
code = pathlib.Path("contracts/Counter.bin").read_text()
address = client.deploy(code, json.dumps(counter.contract_abi))["contractAddress"]
assert client.getCode(address)[2:100] in code

_, events = client.event_subscribe(address, "Counted", counter.contract_abi)
expect(0, json.loads(receive(events).data)["status"])
receipt, output = send(address, counter, "count", "rye")
transaction, number = receipt["transactionHash"], receipt["blockNumber"]
expect((8,), output)
expect(client.default_from_account_signer.get_keypair().address.lower(), receipt["from"])
(event,) = counter.parse_event_logs(json.loads(receive(events).data)["result"])
expect((transaction, ("rye",)), (event["transactionHash"], event["eventdata"]))
expect((8,), client.call(address, counter.contract_abi, "number"))

expect(number, client.getBlockNumber())
expect([transaction], client.getBlockByHash(client.getBlockHashByNumber(number), 0, 1)["transactions"])
expect(receipt["input"], client.getTransactionByHash(transaction, 1)["input"])
expect(receipt["hash"], client.getTransactionReceipt(transaction, 1)["hash"])
expect(2, client.getTotalTransactionCount()["transactionCount"])
expect(sorted(client.getGroupPeers()), sorted(sealer["nodeID"] for sealer in client.getSealerList()))
expect(([], 0, 3), (client.getObserverList(), client.getPendingTxSize(), len(client.getPeers()["peers"])))
expect(number, client.getSyncStatus()["blockNumber"])
expect(4, client.getConsensusStatus()["consensusNodesNum"])
expect(["group0", "group1"], client.getGroupList()["groupList"])
expect(client.group, client.getGroupInfo()["groupID"])

names = "SystemConfigPrecompiled", "TableManager", "KVTable", "BfsPrecompiled"
config, manager, table, bfs = (DatatypeParser(f"bcos3sdk/sol/abi/{name}.abi") for name in names)
expect((0,), send(builtin.SYS_CONFIG_PRECOMPILED_ADDRESS, config, "setValueByKey", "tx_count_limit", "777")[1])
expect("777", client.getSystemConfigByKey("tx_count_limit")["value"])
expect((0,), send(builtin.TABLE_MANAGER_PRECOMPILED_ADDRESS, manager, "createKVTable", "grain", "kind", "tons")[1])
(grain,) = client.call(builtin.TABLE_MANAGER_PRECOMPILED_ADDRESS, manager.contract_abi, "openTable", ["grain"])
expect((1,), send(grain, table, "set", "rye", "100")[1])
expect((True, "100"), client.call(grain, table.contract_abi, "get", ["rye"]))
expect("grain", client.call(builtin.BFS_PRECOMPILED_ADDRESS, bfs.contract_abi, "list", ["/tables"])[1][0][0])

subscriber = Bcos3Client()
orders = subscriber.amop_subscribe_with_cb("orders")
subscriber.getBlockNumber()  # The node handles the subscription before this request.
# Bcos3Client.amop_publish() passes its timeout with the wrong C type on 64-bit Linux, so this calls the SDK's binding.
reply, binding = BcosCallbackFuture("publish", ""), client.bcossdk
binding.bcos_amop_publish(binding.sdk, b"orders", b"rye", 3, 30_000, reply.amop_publish_callback, byref(reply.context))
order = receive(orders)
subscriber.amop_send_response(order.endpoint, order.seq, "accepted")
expect(("rye", "accepted"), (order.data, receive(reply).data))
client.amop_broadcast("orders", "sold out")
expect("sold out", receive(orders).data)
subscriber.finish()
client.finish()
