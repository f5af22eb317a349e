// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls every method that the ports list, as each role and over each transport, and compares what is denied with what
// the role's definition implies.
import assert from 'node:assert/strict';
import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { Socket, callWith, kAccessDenied, newKey, postJson, requestFor } from '../harness/access.mjs';

/** @typedef {{name: string, 'x-class': string, params: {name: string}[]}} Method */
/** @typedef {{keys: string, allows: (method: Method, group: string | undefined) => boolean}} Role */
/** @typedef {{url: string, group: string, isNative: boolean, tls?: import('../harness/access.mjs').Tls}} Target */
/** @typedef {(target: Target, token: string, calls: [string, unknown[]][]) => Promise<any[]>} Transport */

const kClasses = ['status', 'read', 'send', 'subscribe', 'pool', 'trace'];
/** @type {Record<string, Role>} */
const kRoles = {
  ...Object.fromEntries(kClasses.map(name => [name, { keys: `classes = ${name}`, allows: (/** @type {Method} */ method) => method['x-class'] === name }])),
  nothing: { keys: '', allows: () => false },
  everything: { keys: 'classes = *', allows: () => true },
  listed: { keys: 'methods = eth_chainId, getBlock*', allows: ({ name }) => name === 'eth_chainId' || name.startsWith('getBlock') },
  except: { keys: 'classes = *\ndenied_methods = debug_*, call', allows: ({ name }) => !name.startsWith('debug_') && name !== 'call' },
  second: { keys: 'classes = *\ngroups = second', allows: (_, group) => group !== 'group0' },
};
// The matrix takes the classes from the node, so these guard against a method in the wrong class.
const kExpectedClasses = /** @type {const} */ ([
  [/^(eth_sendRaw|sendTransaction)/, 'send'], [/^(debug_trace|trace_|ots_trace)/, 'trace'], [/^txpool_|PendingTransactionFilter$/, 'pool'],
  [/^(eth_get(?!Filter)|eth_call$|call$|callAtBlock|getTransaction|getBlockBy|getLogs|getProof|getCode|hanse_(?!getGenesisChainId)|readExport|debug_get)/, 'read'],
]);

const keys = Object.fromEntries(Object.keys(kRoles).map(name => [name, newKey()]));
export const matrixKeys = Object.values(keys).map(({ key }) => key);
export const matrixPolicy = Object.entries(kRoles).map(([name, role]) =>
  `[role m-${name}]\n${role.keys}\n[client m-${name}]\nrole = m-${name}\nkeys = ${keys[name].entry}\n`).join('');

/** @param {Target} target @param {string} url @param {import('../harness/access.mjs').Options} options @param {[string, unknown[]][]} calls */
async function postEach(target, url, options, calls) {
  const agent = new (url.startsWith('https') ? HttpsAgent : HttpAgent)({ keepAlive: true });
  const responses = [];
  for (const [name, params] of calls) responses.push((await callWith(url, { ...options, tls: target.tls, agent }, name, ...params)).json);
  agent.destroy();
  return responses;
}

/** @param {Target} target @param {string} url @param {string | undefined} token @param {[string, unknown[]][]} calls */
async function sendEach(target, url, token, calls) {
  const socket = await Socket.open(url, { token, tls: target.tls, isNative: target.isNative });
  const responses = await Promise.all(calls.map(([name, params]) => socket.call(name, ...params)));
  socket.close();
  return responses;
}

/** @type {Record<string, Transport>} */
const kTransports = {
  bearer: (target, token, calls) => postEach(target, target.url, { token }, calls),
  basic: (target, token, calls) => postEach(target, target.url, { headers: { authorization: `Basic ${btoa(`any:${token}`)}` } }, calls),
  path: (target, token, calls) => postEach(target, `${target.url}/key/${token}`, {}, calls),
  batch: async (target, token, calls) =>
    (await postJson(target.url, calls.map(([name, params], id) => requestFor(name, params, id)), { token, tls: target.tls })).json,
  websocket: (target, token, calls) => sendEach(target, target.url, token, calls),
  'websocket path': (target, token, calls) => sendEach(target, `${target.url}/key/${token}`, undefined, calls),
};

/**
 * Returns the number of decisions that it checked. With a `stride`, the roles share the methods of the slow transports.
 * @param {Target} target @param {number} stride
 */
export async function checkMatrix(target, stride) {
  assert(stride <= Object.keys(kRoles).length, 'with this stride, no role would try some methods');
  const discovered = await callWith(target.url, { token: keys.everything.key, tls: target.tls }, 'rpc.discover');
  /** @type {Method[]} */
  const methods = discovered.json.result.methods;
  assert(methods.length > 30, `only ${methods.length} methods`);
  for (const method of methods) {
    assert(kClasses.includes(method['x-class']), `${method.name} has the class ${method['x-class']}`);
    const expected = kExpectedClasses.find(([pattern]) => pattern.test(method.name));
    if (expected) assert.equal(method['x-class'], expected[1], method.name);
  }
  const groupOf = (/** @type {Method} */ method) => (!target.isNative || method.params[0]?.name === 'group' ? target.group : undefined);
  /** @type {(method: Method) => [string, unknown[]]} */
  const callOf = method => [method.name, target.isNative && groupOf(method) ? [target.group, ''] : []];
  let count = 0;
  for (const [transport, send] of Object.entries(kTransports)) {
    if (transport === 'batch' && target.isNative) continue; // FISCO BCOS's API has no batches.
    const step = ['bearer', 'basic', 'path'].includes(transport) ? stride : 1;
    for (const [offset, [name, role]] of Object.entries(kRoles).entries()) {
      const tried = methods.filter((_, i) => (i + offset) % step === 0);
      const responses = await send(target, keys[name].key, tried.map(callOf));
      const denied = tried.filter((_, i) => responses[i].error?.code === kAccessDenied).map(method => method.name);
      const expected = tried.filter(method => !role.allows(method, groupOf(method))).map(method => method.name);
      assert.deepEqual(denied, expected, `${name} over ${transport} at ${target.url}`);
      count += tried.length;
    }
  }
  return count;
}
