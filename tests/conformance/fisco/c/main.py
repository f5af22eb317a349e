#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""main.py SETTINGS [AREA,AREA]: a chain as a C program sees it through FISCO BCOS's SDK; all areas where none is named."""
import ctypes
import json
import os
import pathlib
import sys
import time
import traceback

import sdk

NO_SUBSCRIBER, NODE_WAITED = 3001, 1000


class Checks:
    """A line for each fact, and how many hold. One that does not hold stops nothing."""
    area, holding, failing = "", 0, 0

    def equal(self, fact, expected, seen):
        holds = expected == seen
        self.holding, self.failing = self.holding + holds, self.failing + (not holds)
        why = "" if holds else f" -- saw {str(seen)[:500]}, expected {str(expected)[:500]}"
        print(f"{'ok  ' if holds else 'FAIL'} c {self.area}: {fact}{why}", flush=True)

    def run(self, name, check, chain):
        self.area, error = name, None
        try:
            check(self, chain)
        except Exception:            # whatever ends an area
            error = traceback.format_exc()
            print(error, flush=True)
            self.equal("goes through to its end", None, error)


class Chain:
    """Clients of its nodes, each with a connection of its own, and contracts on it."""
    def __init__(self, settings):
        self.settings = json.loads(pathlib.Path(settings).read_text(encoding="utf-8"))
        self.library = sdk.load(self.settings["packages"], os.getcwd())
        self.clients = [self.connect(node) for node in range(len(self.settings["peers"]))]

    def connect(self, node):
        return sdk.Sdk(self.library, self.settings["certificates"], self.settings["peers"][node], self.settings["tlcp"])


class Counter:
    """contracts/Counter.sol in a group, with a key of the group's suite."""
    def __init__(self, chain, group, first):
        self.client, self.group, self.contract = chain.clients[0], group, chain.settings["contracts"]["Counter"]
        wasm, self.suite = ctypes.c_int(), ctypes.c_int()
        self.client.call("bcos_sdk_get_group_wasm_and_crypto", group, ctypes.byref(wasm), ctypes.byref(self.suite))
        self.key = ctypes.c_void_p(self.client.library.bcos_sdk_create_keypair(self.suite))
        code = self.contract["bytecode"] + word(first)
        self.receipt = self.client.send(self.key, group, b"", code.encode(), json.dumps(self.contract["abi"]).encode()).result()
        self.address = self.receipt["contractAddress"].encode()

    def count(self, note):
        data = self.contract["selectors"]["count"] + word(32) + word(len(note)) + note.encode().hex().ljust(64, "0")
        return self.client.send(self.key, self.group, self.address, data.encode())

    def number(self):
        selector = self.contract["selectors"]["number"].encode()
        return int(self.client.ask("bcos_rpc_call", self.group, b"", self.address, selector).result()["output"], 16)


def word(number):
    return f"{number:064x}"


def check_handshake(checks, chain):
    for node, client in enumerate(chain.clients):
        checks.equal(f"node {node} tells its chain", b"chain0", client.call("bcos_sdk_get_group_chain_id", b"group0"))
        checks.equal(f"node {node} speaks version 2", 2, client.call("bcos_sdk_get_negotiated_protocol_info") >> 16)
    client = chain.clients[0]
    number = client.ask("bcos_rpc_get_block_number", b"group0", b"").result()
    checks.equal("the block limit follows the chain", number + 500, client.call("bcos_rpc_get_block_limit", b"group0"))
    checks.equal("the groups", ["group0", "group1"], client.ask("bcos_rpc_get_group_list").result()["groupList"])


def check_contracts(checks, chain):
    for group in "group0", "group1":
        counter = Counter(chain, group.encode(), 7)
        checks.equal(f"{group}: a contract is deployed", 0, counter.receipt["status"])
        checks.equal(f"{group}: it can be called", 7, counter.number())
        receipt = counter.count("one").result()
        checks.equal(f"{group}: a transaction runs and leaves an event", (0, 1), (receipt["status"], len(receipt["logEntries"])))
        checks.equal(f"{group}: what it changed is seen", 8, counter.number())
        digest = chain.library.bcos_sdk_calc_receipt_data_hash_with_json(counter.suite, json.dumps(receipt).encode())
        checks.equal(f"{group}: the library computes the receipt's hash", receipt["hash"], digest.decode())
    checks.equal("a constructor that reverts is told", 16, Counter(chain, b"group0", 1000).receipt["status"])


def subscribe(client, counter):
    wanted = {"addresses": [counter.address.decode()], "fromBlock": counter.receipt["blockNumber"], "toBlock": -1, "topics": []}
    events = client.ask("bcos_event_sub_subscribe_event", b"group0", json.dumps(wanted).encode())
    events.next()                    # that it is subscribed
    return events


def numbers(events):
    """What the counter was at, in each event of the next block that has some."""
    _, news = events.next() or (0, b'{"result":[]}')
    return [int(event["topics"][1], 16) for event in json.loads(news)["result"]]


def check_events(checks, chain):
    counter, client = Counter(chain, b"group0", 0), chain.clients[3]
    counter.count("before").result()
    events = subscribe(client, counter)
    checks.equal("an event of the past comes", [1], numbers(events))
    for number in 2, 3, 4:
        counter.count("after").result()
        checks.equal(f"event {number} comes with its block", [number], numbers(events))
    client.call("bcos_event_sub_unsubscribe_event", events.returned)
    others = subscribe(client, counter)
    counter.count("later").result()
    checks.equal("another subscription has them all and goes on", [[1], [2], [3], [4], [5]], [numbers(others) for _ in range(5)])
    checks.equal("the one that was ended does not", 0, events.items.qsize())


def request_until(asker, topic, is_good, wait_ms=10_000):
    """Other nodes know of a subscription a moment later."""
    end = time.monotonic() + sdk.WAIT_S
    while not is_good(answer := asker.request(topic, b"wheat", wait_ms)) and time.monotonic() < end:
        pass
    return answer


def is_known(answer):
    return answer[0] != NO_SUBSCRIBER


def check_messages(checks, chain):
    asker, heard = chain.clients[0], [sdk.Inbox(), sdk.Inbox()]
    chain.clients[3].subscribe(b"c prices", lambda data: b"heard " + data)
    for client, inbox in zip(chain.clients[2:], heard):
        client.subscribe(b"c news", inbox.add)
    checks.equal("a client of another node answers", (0, b"heard wheat"), request_until(asker, b"c prices", is_known))
    large = bytes(range(256)) * 4096
    checks.equal("a megabyte there and back", (0, b"heard " + large), asker.request(b"c prices", large))
    asker.broadcast(b"c news", b"harvest")
    checks.equal("a broadcast reaches all who subscribed", 2 * [b"harvest"], [inbox.next() for inbox in heard])
    checks.equal("a topic without subscribers is told", NO_SUBSCRIBER, asker.request(b"c nothing", b"wheat")[0])


def check_crowd(checks, chain):
    counter = Counter(chain, b"group0", 0)
    receipts = [inbox.result() for inbox in [counter.count(str(i)) for i in range(1000)]]
    checks.equal("a thousand transactions at once", {0}, {receipt["status"] for receipt in receipts})
    checks.equal("each has run once", 1000, counter.number())


def check_departures(checks, chain):
    asker, leaving, taken = chain.clients[0], chain.connect(1), sdk.Inbox()
    leaving.subscribe(b"c work", taken.add)
    request_until(asker, b"c work", is_known, 200)
    work = asker.ask("bcos_amop_publish", b"c work", b"work", 4, 60_000)
    while (data := taken.next()) == b"wheat":
        pass
    checks.equal("a client takes a request", b"work", data)
    chain.clients[2].subscribe(b"c work", lambda data: b"done " + data)
    request_until(asker, b"c work", lambda answer: answer[0] == 0, 200)
    leaving.stop()
    checks.equal("another one gets it when the first leaves", (0, b"done work"), work.next())
    chain.clients[2].subscribe(b"c silence", lambda data: None)
    request_until(asker, b"c silence", is_known, 200)
    checks.equal("a node waits for an answer for half a minute", NODE_WAITED, asker.request(b"c silence", b"?", 60_000)[0])


def check_notifications(checks, chain):
    client, seen = chain.clients[0], []
    last = client.ask("bcos_rpc_get_block_number", b"group0", b"").result()
    while not seen or seen[-1] not in (None, last):
        seen.append(client.blocks.next())
    checks.equal("every block is announced once and in order", list(range(seen[0] or 0, last + 1)), seen)


AREAS = {"handshake": check_handshake, "contracts": check_contracts, "events": check_events, "messages": check_messages,
         "crowd": check_crowd, "departures": check_departures, "notifications": check_notifications}


def main(settings, areas=",".join(AREAS)):
    checks, chain = Checks(), Chain(settings)
    for name in areas.split(","):
        checks.run(name, AREAS[name], chain)
    print(f"{checks.holding} facts hold, {checks.failing} do not", flush=True)
    os._exit(checks.failing > 0 or checks.holding == 0)  # the library's threads would keep the process


main(*sys.argv[1:])
