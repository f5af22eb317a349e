# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""The C API of FISCO BCOS's SDK, out of its native library: what a C program does, done from Python."""
import ctypes
import json
import pathlib
import platform
import queue
import zipfile
from ctypes import POINTER, c_char_p, c_int, c_int32, c_int64, c_size_t, c_uint32, c_void_p

WAIT_S = 60
CONFIGURATION = """[common]
thread_pool_size = 2
[cert]
ssl_type = {}
ca_path = {}
ca_cert = ca.crt
sdk_key = sdk.key
sdk_cert = sdk.crt
sm_ca_cert = sm_ca.crt
sm_sdk_key = sm_sdk.key
sm_sdk_cert = sm_sdk.crt
sm_ensdk_key = sm_ensdk.key
sm_ensdk_cert = sm_ensdk.crt
[peers]
node.0 = {}
"""


class Response(ctypes.Structure):
    _fields_ = [("error", c_int), ("text", c_void_p), ("data", c_void_p), ("size", c_size_t), ("context", c_void_p)]

    def read(self):
        """The error, 0 where there is none, and the bytes that came or say what is wrong: each is set in its case only."""
        if self.error:
            return self.error, ctypes.string_at(self.text) if self.text else b""
        return 0, ctypes.string_at(self.data, self.size) if self.data else b""


ON_RESPONSE = ctypes.CFUNCTYPE(None, POINTER(Response))
ON_MESSAGE = ctypes.CFUNCTYPE(None, c_char_p, c_char_p, POINTER(Response))
ON_BLOCK = ctypes.CFUNCTYPE(None, c_char_p, c_int64, c_void_p)

# Where Python's own guess is wrong.
RESULTS = {
    "bcos_sdk_get_last_error_msg": c_char_p,
    "bcos_sdk_create_by_config_file": c_void_p,
    "bcos_sdk_get_group_chain_id": c_char_p,
    "bcos_sdk_get_negotiated_protocol_info": c_uint32,
    "bcos_sdk_create_keypair": c_void_p,
    "bcos_sdk_calc_receipt_data_hash_with_json": c_char_p,
    "bcos_rpc_get_block_limit": c_int64,
    "bcos_event_sub_subscribe_event": c_char_p,
}
PARAMETERS = {
    "bcos_sdk_create_signed_transaction": [c_void_p] + 5 * [c_char_p] + [c_int64, c_int32] + 2 * [POINTER(c_char_p)],
    "bcos_amop_publish": [c_void_p, c_char_p, c_char_p, c_size_t, c_uint32, ON_RESPONSE, c_void_p],
    "bcos_amop_broadcast": [c_void_p, c_char_p, c_char_p, c_size_t],
    "bcos_amop_send_response": [c_void_p, c_char_p, c_char_p, c_char_p, c_size_t],
}


def load(packages, folder):
    """The library lies in a package of the Java SDK; it needs no Java."""
    name = {"x86_64": "libbcos-sdk-jni.so", "aarch64": "libbcos-sdk-jni-aarch64.so"}[platform.machine()]
    package, = pathlib.Path(packages).glob("bcos-sdk-jni-*.jar")
    with zipfile.ZipFile(package) as archive:
        library = ctypes.CDLL(archive.extract(f"META-INF/native/{name}", folder))
    for function, result in RESULTS.items():
        getattr(library, function).restype = result
    for function, parameters in PARAMETERS.items():
        getattr(library, function).argtypes = parameters
    return library


class Refused(Exception):
    """An error of the library or of the node: its code and text."""


class Inbox:
    """What the library's threads bring, in their order."""
    def __init__(self):
        self.items = queue.Queue()
        self.add = self.items.put

    def next(self, wait_s=WAIT_S):
        """None once there is no point in waiting any more."""
        try:
            return self.items.get(timeout=wait_s)
        except queue.Empty:
            return None

    def result(self):
        """Of a JSON-RPC request."""
        error, data = self.next() or (-1, b"no answer")
        if error:
            raise Refused(error, data.decode())
        answer = json.loads(data)
        if "error" in answer:
            raise Refused(answer["error"]["code"], answer["error"]["message"])
        return answer["result"]


class Sdk:
    """A client that knows one node. Groups, topics and the like are bytes, as the library takes them."""
    callbacks = []                   # they stay: the library may call them late

    def __init__(self, library, certificates, peer, tlcp):
        file = pathlib.Path(f"{peer.replace(':', '-')}.ini").absolute()
        file.write_text(CONFIGURATION.format("sm_ssl" if tlcp else "ssl", certificates, peer), encoding="utf-8")
        self.library = library
        self.blocks = Inbox()        # of group0
        self.pointer = c_void_p(library.bcos_sdk_create_by_config_file(str(file).encode()))
        self.check()
        on_block = self.keep(ON_BLOCK(lambda group, number, context: self.blocks.add(number)))
        self.call("bcos_sdk_register_block_notifier", b"group0", None, on_block)
        self.call("bcos_sdk_start")

    def keep(self, callback):
        self.callbacks.append(callback)
        return callback

    def check(self):
        if code := self.library.bcos_sdk_get_last_error():
            raise Refused(code, self.library.bcos_sdk_get_last_error_msg().decode())

    def call(self, function, *arguments):
        result = getattr(self.library, function)(self.pointer, *arguments)
        self.check()
        return result

    def ask(self, function, *arguments):
        """A function that answers later, perhaps more than once."""
        inbox = Inbox()
        on_response = self.keep(ON_RESPONSE(lambda response: inbox.add(response.contents.read())))
        inbox.returned = self.call(function, *arguments, on_response, None)
        return inbox

    def stop(self):
        self.library.bcos_sdk_destroy(self.pointer)

    def send(self, key, group, to, data, abi=b""):
        chain, limit = self.call("bcos_sdk_get_group_chain_id", group), self.call("bcos_rpc_get_block_limit", group)
        digest, signed = c_char_p(), c_char_p()
        self.library.bcos_sdk_create_signed_transaction(key, group, chain, to, data, abi, limit, 0, digest, signed)
        self.check()
        return self.ask("bcos_rpc_send_transaction", group, b"", signed, 0)

    def subscribe(self, topic, answer):
        """`answer` is given each message, and what it returns is sent back."""
        def on_message(endpoint, sequence, response):
            data = answer(response.contents.read()[1])
            if data:
                self.library.bcos_amop_send_response(self.pointer, endpoint, sequence, data, len(data))
        self.call("bcos_amop_subscribe_topic_with_cb", topic, self.keep(ON_MESSAGE(on_message)), None)

    def request(self, topic, data, wait_ms=10_000):
        return self.ask("bcos_amop_publish", topic, data, len(data), wait_ms).next(wait_ms / 1000 + WAIT_S)

    def broadcast(self, topic, data):
        self.call("bcos_amop_broadcast", topic, data, len(data))
