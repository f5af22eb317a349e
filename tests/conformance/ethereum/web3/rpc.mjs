// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// JSON-RPC itself: the cases of rpc_cases.mjs, the envelope, filters, and transactions that a door must refuse.
import { keylessDeployment } from '../../../e2e/harness/keyless.mjs';
import { accounts, ethers, post, rpc, until } from '../../../e2e/harness/chain.mjs';
import { show } from './checks.mjs';
import { cases } from './rpc_cases.mjs';

const curveOrder = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;

// What an answer looks like, so that two chains can be compared: the code of an error, the names of fields, else the
// kind.
function shape({ result, error }) {
  const of = value => {
    if (value === null || typeof value === 'boolean') return String(value);
    if (Array.isArray(value)) return `[${value.length ? of(value[0]) : ''}]`;
    if (typeof value === 'object')
      return `{${[...new Set(Object.keys(value).map(key => (/^0x/.test(key) ? '0x…' : key)))].sort().join(' ')}}`;
    return /^0x/.test(value) ? 'hex' : typeof value;
  };
  return error ? `error ${error.code}` : of(result);
}

const ask = async (url, method, params) =>
  JSON.parse((await post(url, JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }), 20_000)).text);

async function send(url, fields, wallet = accounts[1]) {
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', wallet.address, 'latest'));
  const raw = await wallet.signTransaction({
    type: 2,
    chainId: 20200,
    nonce,
    gasLimit: 2_000_000,
    maxFeePerGas: 0,
    maxPriorityFeePerGas: 0,
    ...fields,
  });
  const hash = await rpc(url, 'eth_sendRawTransaction', raw);
  let receipt;
  await until('a receipt', 10_000, async () => {
    receipt = await rpc(url, 'eth_getTransactionReceipt', hash);
    return receipt;
  });
  return { raw, receipt };
}

async function methods(check, { url, contracts }) {
  const probe = new ethers.Interface(contracts.Probe.abi),
    me = accounts[1].address;
  const deployed = await send(url, { data: contracts.Probe.bytecode + '7'.padStart(64, '0') });
  const address = deployed.receipt.contractAddress.toLowerCase();
  const { raw, receipt } = await send(url, { to: address, data: probe.encodeFunctionData('store', [1, 11, 'eleven']) });
  const at = {
    number: Number(receipt.blockNumber),
    hash: receipt.blockHash,
    transaction: receipt.transactionHash,
    raw,
  };
  const all = cases({
    me,
    at,
    probe: address,
    nobody: '0x00000000000000000000000000000000000000aa',
    head: at.number,
    topic: probe.getEvent('Stored').topicHash,
    encode: (name, args) => probe.encodeFunctionData(name, args),
    errors: {
      refused: probe.encodeErrorResult('Refused', [me, 5]),
      reason: '0x08c379a0' + ethers.AbiCoder.defaultAbiCoder().encode(['string'], ['not today']).slice(2),
    },
  });
  for (const [what, method, params, expected] of all) {
    const answer = await ask(url, method, params).catch(error => ({
      error: { code: error.name, message: error.message },
    }));
    let holds = false;
    try {
      holds = expected(answer);
    } catch {
      /* a field that the test reads is not there */
    }
    check.note(
      `${method} ${what}`,
      holds,
      holds ? shape(answer) : `${shape(answer)} ${show(answer.error?.message ?? answer.result).slice(0, 200)}`,
    );
  }
}

async function envelope(check, { url }) {
  const raw = async body => {
    const { text } = await post(url, body);
    return text === '' ? '' : JSON.parse(text);
  };
  const error = (what, body, code) => raw(body).then(answer => check.equal(what, answer.error?.code, code));
  await error('what is no JSON', '{', -32700);
  await error('a method that is a number', '{"jsonrpc":"2.0","id":1,"method":5}', -32600);
  await error('an empty batch', '[]', -32600);
  check.equal(
    'a text as id comes back',
    (await raw('{"jsonrpc":"2.0","id":"a","method":"eth_chainId","params":[]}')).id,
    'a',
  );
  check.equal(
    'params may be left out',
    (await raw('{"jsonrpc":"2.0","id":1,"method":"eth_chainId"}')).result,
    '0x4ee8',
  );
  const batch = await raw(
    '[{"jsonrpc":"2.0","id":1,"method":"eth_chainId"},{"jsonrpc":"2.0","method":"eth_chainId"},' +
      '{"jsonrpc":"2.0","id":2,"method":"no"}]',
  );
  check.equal(
    'a batch: each request has its answer, a notification none',
    batch.map(each => [each.id, each.result ?? each.error.code]),
    [
      [1, '0x4ee8'],
      [2, -32601],
    ],
  );
  check.equal('a notification alone', await raw('{"jsonrpc":"2.0","method":"eth_chainId"}'), '');
  const asked = await fetch(url, {
    method: 'OPTIONS',
    headers: {
      origin: 'https://remix.example',
      'access-control-request-method': 'POST',
      'access-control-request-headers': 'content-type',
    },
  });
  check.ok('a page may ask (CORS)', asked.ok && /\*|remix/.test(asked.headers.get('access-control-allow-origin')), [
    asked.status,
    asked.headers.get('access-control-allow-origin'),
  ]);
}

async function blockSeenByCode(check, { url }) {
  const block = await rpc(url, 'eth_getBlockByNumber', 'latest', false);
  // The result starts with a zero byte, because EIP-3541 rejects a deployment whose result starts with 0xef.
  const sees = async code => rpc(url, 'eth_call', { data: `0x${code}60015260216000f3` }, block.number);
  const fields = {
    number: '43',
    timestamp: '42',
    gasLimit: '45',
    baseFeePerGas: '48',
    miner: '41',
    mixHash: '44',
    parentHash: '436001900340',
  };
  for (const [field, code] of Object.entries(fields))
    check.equal(field, BigInt(await sees(code)), BigInt(block[field]));
}

async function filters(check, { url }) {
  const changes = async id => (await ask(url, 'eth_getFilterChanges', [id])).result;
  const blocks = await rpc(url, 'eth_newBlockFilter'),
    pending = await rpc(url, 'eth_newPendingTransactionFilter'),
    logs = await rpc(url, 'eth_newFilter', {});
  check.equal('nothing new', [await changes(blocks), await changes(pending), await changes(logs)], [[], [], []]);
  const { receipt } = await send(url, { to: accounts[1].address });
  check.equal('a new block', await changes(blocks), [receipt.blockHash]);
  check.equal('a new transaction', await changes(pending), [receipt.transactionHash]);
  check.equal('each is told once', [await changes(blocks), await changes(pending)], [[], []]);
  check.equal('all logs of a filter', await rpc(url, 'eth_getFilterLogs', logs), []);
  check.equal(
    'it is removed, once',
    [await rpc(url, 'eth_uninstallFilter', blocks), await rpc(url, 'eth_uninstallFilter', blocks)],
    [true, false],
  );
  const gone = await ask(url, 'eth_getFilterChanges', [blocks]);
  check.ok('one that was removed is not found', /filter not found/.test(gone.error?.message), gone);
}

async function refusals(check, { url }) {
  const wallet = accounts[2],
    nonce = Number(await rpc(url, 'eth_getTransactionCount', wallet.address, 'latest'));
  const typed = {
    type: 2,
    chainId: 20200,
    nonce,
    to: accounts[1].address,
    gasLimit: 21_000,
    maxFeePerGas: 0,
    maxPriorityFeePerGas: 0,
  };
  const raw = await wallet.signTransaction(typed),
    fields = ethers.decodeRlp(`0x${raw.slice(4)}`),
    { r, s, yParity } = ethers.Transaction.from(raw).signature;
  const of = parts => `0x02${ethers.encodeRlp(parts).slice(2)}`;
  const sign = parts => {
    const unsigned = of(parts),
      signed = wallet.signingKey.sign(ethers.keccak256(unsigned));
    return of([
      ...parts,
      signed.yParity ? '0x01' : '0x',
      ethers.stripZerosLeft(signed.r),
      ethers.stripZerosLeft(signed.s),
    ]);
  };
  const bad = {
    'a signature with a high s': of([
      ...fields.slice(0, 9),
      yParity ? '0x' : '0x01',
      r,
      ethers.toBeHex(curveOrder - BigInt(s)),
    ]),
    'bytes behind its end': `${raw}00`,
    'a tip above the highest fee': sign([...fields.slice(0, 2), '0x02', '0x01', ...fields.slice(4, 9)]),
    'a gas limit below what it costs at least': await wallet.signTransaction({ ...typed, gasLimit: 20_000 }),
    'a gas limit below what its data costs': await wallet.signTransaction({
      ...typed,
      data: `0x${'11'.repeat(100)}`,
      gasLimit: 22_000,
    }),
    "a gas limit above a block's": await wallet.signTransaction({ ...typed, gasLimit: 10n ** 15n }),
    'another chain': await wallet.signTransaction({ ...typed, chainId: 1 }),
    'code that is too long': await wallet.signTransaction({
      ...typed,
      to: null,
      data: `0x${'00'.repeat(49_153)}`,
      gasLimit: 15_000_000,
    }),
    'a number with a leading zero': sign([fields[0], '0x0001', ...fields.slice(2, 9)]),
    nothing: '0x',
    'an unknown type': `0x7f${raw.slice(4)}`,
    'half of it': raw.slice(0, 60),
  };
  for (const [what, bytes] of Object.entries(bad)) {
    const { result, error } = await ask(url, 'eth_sendRawTransaction', [bytes]);
    check.note(
      what,
      [-32000, -32602].includes(error?.code) && error.message,
      error ? `error ${error.code}` : `taken: ${result}`,
    );
  }
  check.equal('none of them ran', Number(await rpc(url, 'eth_getTransactionCount', wallet.address, 'latest')), nonce);
}

async function receiptAtOnce(check, { url }) {
  const wallet = accounts[8],
    nonce = Number(await rpc(url, 'eth_getTransactionCount', wallet.address, 'latest'));
  const raw = await wallet.signTransaction({
    type: 2,
    chainId: 20200,
    nonce,
    to: wallet.address,
    gasLimit: 21_000,
    maxFeePerGas: 0,
    maxPriorityFeePerGas: 0,
  });
  const receipt = await rpc(url, 'eth_sendRawTransactionSync', raw);
  check.equal('of that transaction', [receipt.transactionHash, receipt.status], [ethers.keccak256(raw), '0x1']);
}

// The contract that Foundry and others deploy through, so that an address does not depend on the sender. Made by a
// transaction without a chain id and with a signature that nobody holds the key of.
async function deployer(check, { url }) {
  const { contract: address, sender: maker, raw: made } = keylessDeployment;
  const code = () => rpc(url, 'eth_getCode', address, 'latest');
  if ((await code()) === '0x') {
    await send(url, { to: maker, value: 10n ** 16n });
    await rpc(url, 'eth_sendRawTransaction', made);
    await until('its code', 10_000, async () => (await code()) !== '0x');
  }
  check.equal(
    'its code',
    ethers.keccak256(await code()),
    '0x2fa86add0aed31f33a762c9d88e807c475bd51d0f52bd0955754b2608f7e4989',
  );
  const salt = ethers.id('salt'),
    init = '0x600a600c600039600a6000f3602a60005260206000f3';
  await send(url, { to: address, data: ethers.concat([salt, init]) });
  check.equal(
    'what it deploys stands where it is expected',
    await rpc(url, 'eth_getCode', ethers.getCreate2Address(address, salt, ethers.keccak256(init)), 'latest'),
    '0x602a60005260206000f3',
  );
}

export const sources = ['Probe.sol'];

export async function run(check, target) {
  for (const [name, step] of Object.entries({
    method: methods,
    envelope,
    'code sees what is told of its block': blockSeenByCode,
    filter: filters,
    'a transaction is refused for': refusals,
    'a receipt at once': receiptAtOnce,
    'the CREATE2 deployer': deployer,
  }))
    await check.step(name, () => step(check, target));
}
