// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs modules on V8 with the same mock host as src/run.rs, and returns traces in the same format.
const { Instance, Memory, Module, RuntimeError } = globalThis['WebAssembly'];
const kCalls = 10;
const kHostCallInk = 200_000n;
const kStackSlots = 32_768n;
const kTraps = Object.entries({
  'unreachable': 'Unreachable',
  'memory access out of bounds': 'memory access out of bounds',
  'by zero': 'integer division by zero',
  'unrepresentable': 'integer overflow',
  'table index|null function|signature mismatch': 'invalid indirect call',
});

const atLeastZero = value => (value < 0n ? 0n : value);

function call(exports, input) {
  try {
    return `returned ${exports.user_entrypoint(input)}`;
  } catch (error) {
    const trap = error instanceof RuntimeError && kTraps.find(([pattern]) => error.message.match(pattern));
    if (!trap) throw error;
    return trap[1];
  }
}

function recordHostCall(events, name, args, suffix) {
  const unsigned = value => (typeof value === 'bigint' ? BigInt.asUintN(64, value) : value >>> 0);
  const padded = Array.from({ length: 8 }, (_, i) => unsigned(args[i] ?? 0));
  events.push(`${name.replaceAll('_', '')} [${padded.join(', ')}]${suffix}`);
  return BigInt(events.length) * 0x9e3779b97f4a7c15n;
}

function describeMemory({ buffer }) {
  const checksum = new Int32Array(buffer).reduce((sum, word) => (Math.imul(sum, 31) + word) | 0, 1);
  return `memory ${buffer.byteLength >> 16} ${checksum}`;
}

// `text` is the source of the original module, which has the memory's limits and the names of the imports.
export function traceMetered(text, metered, ink) {
  const [initial, maximum] = text.match(/\(memory (?:\(;0;\) )?(\d+) (\d+)\)/).slice(1).map(Number);
  const names = [...text.matchAll(/"vm_hooks" "(\w+)"/g)].map(match => match[1]);
  const memory = new Memory({ initial, maximum });
  const events = [];
  const grow = pages => BigInt((memory.buffer.byteLength >> 16) + pages > maximum ? -1 : memory.grow(pages));
  const host = (index, ...args) => {
    const before = exports.ink.value;
    exports.ink.value = atLeastZero(before - kHostCallInk);
    return index === -1 ? grow(Number(args[0])) : recordHostCall(events, names[index], args, ` @${before}`);
  };
  const exports = Object(new Instance(new Module(metered), { hanse: { host, memory } }).exports);
  for (let input = 0; input < kCalls; input++) {
    exports.ink.value = BigInt(ink);
    exports.stack.value = kStackSlots;
    let outcome = call(exports, input);
    if (exports.ink.value < 0n) outcome = 'OutOfInk';
    if (exports.stack.value < 0n) outcome = 'StackOverflow';
    events.push(`${outcome} @${atLeastZero(exports.ink.value)}`);
  }
  return [...events, describeMemory(memory)].join('; ');
}

// Runs a module that was not rewritten, so it must be known to terminate. The trace has no ink.
export function traceOriginal(bytes) {
  const module = new Module(bytes);
  const events = [];
  const hooks = Module.imports(module).map(({ name }) => [name, (...args) => {
    const result = recordHostCall(events, name, args, '');
    return name === 'chainid' ? result : Number(BigInt.asIntN(32, result));
  }]);
  const exports = Object(new Instance(module, { vm_hooks: Object.fromEntries(hooks) }).exports);
  for (let input = 0; input < kCalls; input++) events.push(call(exports, input));
  return [...events, describeMemory(exports.memory)].join('; ');
}
