# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""web3.py 8: accounts, transactions, contracts, events, failures, filters, subscriptions. One line of JSON a fact.

web3py.py URL CONTRACTS.json
"""

import asyncio
import contextlib
import json
import sys
import time

from eth_account import Account
from eth_account.messages import encode_typed_data
from web3 import AsyncWeb3, HTTPProvider, Web3, WebSocketProvider
from web3.exceptions import (
    BlockNotFound,
    ContractCustomError,
    ContractLogicError,
    ContractPanicError,
    TransactionNotFound,
    Web3RPCError,
)
from web3.middleware import SignAndSendRawMiddlewareBuilder

URL, CONTRACTS = sys.argv[1], json.load(open(sys.argv[2], encoding="utf-8"))
Account.enable_unaudited_hdwallet_features()
MNEMONIC = "test test test test test test test test test test test junk"
ME, OTHER = (Account.from_mnemonic(MNEMONIC, account_path=f"m/44'/60'/0'/0/{i}") for i in (2, 3))
step_name = ""


def note(fact, holds, saw=None):
    print(json.dumps({"fact": f"{step_name}: {fact}", "holds": bool(holds), "saw": saw}, default=str), flush=True)


def equal(fact, actual, expected):
    note(fact, actual == expected, None if actual == expected else f"{actual!r}, not {expected!r}")


def fails(fact, kind, call, test=lambda error: True):
    try:
        note(fact, False, f"no failure: {call()!r}")
    except kind as error:
        note(fact, test(error), None if test(error) else repr(error))


@contextlib.contextmanager
def step(name):
    global step_name
    step_name = name
    try:
        yield
    except Exception as error:  # noqa: BLE001: whatever ends a step is what the run reports
        note("goes through", False, f"{type(error).__name__}: {error}"[:300])


def the_chain(w3):
    equal("connected", w3.is_connected(), True)
    equal("its id", w3.eth.chain_id, 20200)
    note("an account is funded", w3.eth.get_balance(ME.address) > w3.to_wei(9000, "ether"))
    block = w3.eth.get_block("latest")
    equal("the latest block", block.number, w3.eth.block_number)
    equal("by its hash", w3.eth.get_block(block.hash).number, block.number)
    fails("a block of the future", BlockNotFound, lambda: w3.eth.get_block(10**9))
    fails("an unknown transaction", TransactionNotFound, lambda: w3.eth.get_transaction("0x" + "12" * 32))
    equal(
        "a fee history of two blocks",
        len(w3.eth.fee_history(2, "latest", [50]).baseFeePerGas),
        min(block.number + 1, 2) + 1,
    )


def transfers(w3):
    target = Web3.to_checksum_address("0x00000000000000000000000000000000000b0b00")
    before = w3.eth.get_balance(target)
    for name, kind, fees in (
        ("legacy", 0, {"gasPrice": 10**10}),
        ("EIP-1559", 2, {"maxFeePerGas": 10**10, "maxPriorityFeePerGas": 1}),
        ("EIP-2930", 1, {"gasPrice": 10**10, "accessList": [{"address": target, "storageKeys": []}]}),
    ):
        nonce = w3.eth.get_transaction_count(ME.address)
        signed = ME.sign_transaction(
            {
                "to": target,
                "value": 2,
                "nonce": nonce,
                "gas": 30_000,
                "chainId": 20200,
                **({"type": kind} if kind else {}),
                **fees,
            }
        )
        receipt = w3.eth.wait_for_transaction_receipt(
            w3.eth.send_raw_transaction(signed.raw_transaction), timeout=10, poll_latency=0.05
        )
        equal(f"{name}: status and type", (receipt.status, receipt.type), (1, kind))
        equal(f"{name}: its hash is known beforehand", receipt.transactionHash, signed.hash)
        equal(f"{name}: read again", w3.eth.get_transaction(signed.hash).nonce, nonce)
    equal("they arrived", w3.eth.get_balance(target) - before, 6)
    w3.middleware_onion.inject(SignAndSendRawMiddlewareBuilder.build(ME), layer=0)
    w3.eth.default_account = ME.address
    receipt = w3.eth.wait_for_transaction_receipt(
        w3.eth.send_transaction({"to": target, "value": 1}), timeout=10, poll_latency=0.05
    )
    equal("with everything filled in by web3.py", receipt.status, 1)


def deploy(w3, name, *args):
    contract = w3.eth.contract(abi=CONTRACTS[name]["abi"], bytecode=CONTRACTS[name]["bytecode"])
    receipt = w3.eth.wait_for_transaction_receipt(contract.constructor(*args).transact(), timeout=10, poll_latency=0.05)
    return w3.eth.contract(address=receipt.contractAddress, abi=CONTRACTS[name]["abi"])


def done(w3, sent):
    return w3.eth.wait_for_transaction_receipt(sent, timeout=10, poll_latency=0.05)


def a_contract(w3, probe):
    equal("its first value", probe.functions.last().call(), 3)
    equal("a call that would write", probe.functions.store(1, 2, "").call(), 0)
    receipt = done(w3, probe.functions.store(4, 5, "fünf").transact())
    (event,) = probe.events.Stored().process_receipt(receipt)
    equal("its event", dict(event.args), {"by": ME.address, "key": 4, "value": 5, "note": "fünf"})
    equal(
        "found by its indexed field",
        len(probe.events.Stored.get_logs(from_block=receipt.blockNumber, argument_filters={"key": 4})),
        1,
    )
    equal(
        "not found by another",
        len(probe.events.Stored.get_logs(from_block=receipt.blockNumber, argument_filters={"key": 5})),
        0,
    )
    equal("storage", int.from_bytes(w3.eth.get_storage_at(probe.address, 0), "big"), 5)
    fails(
        "its error", ContractCustomError, lambda: probe.functions.refuse(6).call(), lambda error: error.data[-1] == "6"
    )
    fails(
        "a reason",
        ContractLogicError,
        lambda: probe.functions.refuseWithReason().call(),
        lambda error: "not today" in error.message,
    )
    fails("a panic", ContractPanicError, lambda: probe.functions.divide(1, 0).call())
    fails("an estimate of what fails", ContractCustomError, lambda: probe.functions.refuse(6).estimate_gas())
    nonce = w3.eth.get_transaction_count(ME.address)
    old = ME.sign_transaction(
        {"to": ME.address, "value": 0, "nonce": nonce - 1, "gas": 21_000, "chainId": 20200, "gasPrice": 10**10}
    )
    fails(
        "a nonce that was used",
        Web3RPCError,
        lambda: w3.eth.send_raw_transaction(old.raw_transaction),
        lambda error: "nonce too low" in str(error),
    )


def a_permit(w3):
    token, fields = deploy(w3, "Token", 500), {
        "owner": "address",
        "spender": "address",
        "value": "uint256",
        "nonce": "uint256",
        "deadline": "uint256",
    }
    message = {"owner": ME.address, "spender": OTHER.address, "value": 44, "nonce": 0, "deadline": 2**40}
    domain = {"name": "Hanse Thaler", "version": "1", "chainId": 20200, "verifyingContract": token.address}
    signed = ME.sign_message(
        encode_typed_data(domain, {"Permit": [{"name": name, "type": kind} for name, kind in fields.items()]}, message)
    )
    r, s = (value.to_bytes(32, "big") for value in (signed.r, signed.s))
    done(w3, token.functions.permit(ME.address, OTHER.address, 44, 2**40, signed.v, r, s).transact())
    equal("allows what was signed", token.functions.allowance(ME.address, OTHER.address).call(), 44)


def old_blocks(w3, probe):
    first = done(w3, probe.functions.store(1, 100, "").transact())
    done(w3, probe.functions.store(1, 200, "").transact())
    equal("a call", probe.functions.values(1).call(block_identifier=first.blockNumber), 100)
    equal("a call by the block's hash", probe.functions.values(1).call(block_identifier=first.blockHash), 100)
    equal(
        "a call with a slot that is set",
        probe.functions.last().call(
            state_override={probe.address: {"stateDiff": {"0x" + "0" * 64: "0x" + "07".zfill(64)}}}
        ),
        7,
    )


def filters(w3, probe):
    blocks, events = w3.eth.filter("latest"), probe.events.Stored.create_filter(from_block="latest")
    events.get_new_entries()
    receipt = done(w3, probe.functions.store(8, 9, "").transact())
    equal("a block", blocks.get_new_entries(), [receipt.blockHash])
    equal("an event", [entry.args.value for entry in events.get_new_entries()], [9])


async def subscriptions(w3, probe):
    async with AsyncWeb3(WebSocketProvider(URL.replace("http", "ws"), request_timeout=5)) as socket:
        heads = await socket.eth.subscribe("newHeads")
        logs = await socket.eth.subscribe("logs", {"address": probe.address})
        receipt = await asyncio.to_thread(lambda: done(w3, probe.functions.store(8, 10, "").transact()))
        seen, end = {}, time.monotonic() + 5
        async for message in socket.socket.process_subscriptions():
            seen.setdefault(message["subscription"], message["result"])
            if len(seen) == 2 or time.monotonic() > end:
                break
        equal("the block", seen[heads]["number"], receipt.blockNumber)
        equal("the log", seen[logs]["transactionHash"], receipt.transactionHash)
        equal("ended", await socket.eth.unsubscribe(heads), True)


def main():
    w3 = Web3(HTTPProvider(URL, request_kwargs={"timeout": 10}))
    with step("the chain"):
        the_chain(w3)
    with step("a transfer"):
        transfers(w3)
    probe = deploy(w3, "Probe", 3)
    for name, body in (("a contract", a_contract), ("at an old block", old_blocks), ("a filter tells", filters)):
        with step(name):
            body(w3, probe)
    with step("a permit"):
        a_permit(w3)
    with step("a subscription tells"):
        asyncio.run(asyncio.wait_for(subscriptions(w3, probe), 20))


main()
