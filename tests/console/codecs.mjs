// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Unit tests of the page's codecs for arguments, WebAssembly contracts, token amounts and inner calls. They need neither a node nor a browser.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { ethers, root } from '../e2e/harness/chain.mjs';
import { saved } from './nodes.mjs';

const { outputFiles: [bundle] } = buildSync({
  stdin: { contents: ['abi/coding', 'abi/scale', 'abi/contracts', 'abi/values', 'api/node', 'calls/wrappers', 'keys/native', 'text/amounts', 'text/files', 'text/format', 'tokens/amounts', 'tokens/transfers', 'wasm/deployment'].map(name => `export * from './${name}';`).join(''), resolveDir: join(root, 'web/src') },
  banner: { js: 'const localStorage = { getItem: () => "en" }, document = { documentElement: {}, createElement() {} }, addEventListener = () => {}, location = new URL("http://localhost/");' },
  bundle: true, write: false, format: 'esm', external: ['crypto', 'virtual:*'],
});
export const codecs = await import(saved('codecs.mjs', bundle.text));
const { decodeCall, decodeEvent, decodeScale, encodeScale, entriesOf, entryOf, initCode, pathDeployment, selectorOf, status, withKind } = codecs;

const parameters = types => entryOf(`function f(${types})`).inputs;
const texts = decoded => decoded?.values.map(one => one.text);
const zeros = size => '00'.repeat(size);

// The tests of src/client/requests read the same table. A case without a value must be rejected.
function argumentsAgreeWithTheCommandLine() {
  const cases = JSON.parse(readFileSync(new URL('arguments.json', import.meta.url), 'utf8'));
  const plain = value => (Array.isArray(value) ? value.map(plain) : typeof value === 'bigint' ? String(value) : value);
  assert.notEqual(cases.length, 0);
  for (const { type, typed, value } of cases) {
    const [parameter] = parameters(type);
    if (value === undefined) assert.throws(() => codecs.valueOf(parameter, typed), Error, `${type} ${typed}`);
    else assert.deepEqual(plain(codecs.valueOf(parameter, typed)), value, `${type} ${typed}`);
  }
}

// The C++ parser and formatter pass the same table.
function amountsAgreeWithTheCommandLine() {
  const { parse, format } = JSON.parse(readFileSync(new URL('amounts.json', import.meta.url), 'utf8'));
  assert.notEqual(parse.length, 0);
  assert.notEqual(format.length, 0);
  for (const { text, units, readings, ...currency } of parse) {
    const parsed = () => codecs.parseAmount(text, currency);
    if (units) assert.equal(parsed(), BigInt(units), text);
    else assert.throws(parsed, ({ message }) => !readings || message.includes(`${readings[0]} or ${readings[1]};`), text);
  }
  for (const { text, units, ...currency } of format) {
    assert.equal(codecs.formatAmount(BigInt(units), currency), text);
    assert.equal(codecs.parseAmount(text, currency), BigInt(units));
  }
}

function contractFormsKeepPlainNumbersInBaseUnits() {
  const euro = { symbol: 'EUR', decimals: 2 }, parse = typed => codecs.inBaseUnits(typed, euro);
  for (const [typed, expected] of [['12.50 EUR', 1250n], ['.5eur', 50n], ['12', 12n], ['1,000', 1000n], ['0x10', 16n]]) assert.equal(parse(typed), expected);
  for (const typed of ['1.5 ether', '1.5 eth', '1 gwei', '12.50', '0x10 EUR', '0.001 EUR', '12 USD']) assert.throws(() => parse(typed), /1500.5 EUR/, typed);
  assert.throws(() => parse('2.000 EUR'), /2 or 2000/);
  assert.throws(() => codecs.inBaseUnits('1 ether', undefined), /decimals are not known/);
  for (const [symbol, typed, expected] of [['000', '1 000', 1000n], ['wei', '1 wei', 1n], ['A', '0x1a', 26n], ['RYE', '2 ether', 2n * 10n ** 18n]])
    assert.equal(codecs.inBaseUnits(typed, { symbol, decimals: 18 }), expected);
  const batch = entryOf('function transferOnceBatch((address to, uint256 amount, string id)[] payments)');
  assert(codecs.takesAmount(batch));
  assert.deepEqual(codecs.valueOf(batch.inputs[0], [[ethers.ZeroAddress, '12.50 EUR', '7 EUR']], parse), [[ethers.ZeroAddress, 1250n, '7 EUR']]);
}

function columnsHaveOneType() {
  const column = cells => codecs.csv([['head'], ...cells.map(cell => [cell])]).trim().split('\r\n').slice(1).map(line => line.slice(1, -1));
  const long = '33.333333333333333333';
  assert.deepEqual(column(['12.5', long].map(digits => new codecs.Quantity(digits))), ['12.5', long]);
  assert.deepEqual(column([5n, 10n ** 20n, '', undefined]), ['5', `1${zeros(10)}`, '', '']);
  assert.deepEqual(column(['5', '-7.5']), ['5', '-7.5']);
  assert.deepEqual(column(['12.5', long]), ["'12.5", `'${long}`]);
  assert.deepEqual(column(['100200', '007', '1E5', 'INV-1', '=1+1', '-1+1']), ["'100200", "'007", "'1E5", 'INV-1', "'=1+1", "'-1+1"]);
}

function timesInFilesAreLocal() {
  const zone = process.env.TZ;
  for (const [name, text] of [['Asia/Kolkata', '2026-12-01T01:30:00.000+05:30'], ['America/St_Johns', '2026-11-30T16:30:00.000-03:30']]) {
    process.env.TZ = name;
    assert.equal(codecs.isoTime(Date.UTC(2026, 10, 30, 20)), text);
  }
  if (zone === undefined) delete process.env.TZ;
  else process.env.TZ = zone;
}

function transfersHaveTheirOwnReferences() {
  const [token, other] = ['a', 'b'].map(digit => `0x${digit.repeat(40)}`);
  const abi = new ethers.Interface(['event Transfer(address indexed, address indexed, uint256)', 'event PaymentReference(string)',
    'event ReferencedTransfer(address indexed, address indexed, uint256, string)']);
  const log = (place, address, name, ...values) => ({ place, address, ...abi.encodeEventLog(name, values) });
  const transfer = place => log(place, token, 'Transfer', token, other, 5);
  const events = [transfer(0), log(1, token, 'PaymentReference', 'own'), log(2, token, 'ReferencedTransfer', token, other, 5, 'own'),
    transfer(3), log(4, other, 'PaymentReference', 'of another contract'), transfer(5), log(7, token, 'PaymentReference', 'of another transfer')];
  assert.deepEqual(codecs.transfersIn(events).map(one => [one.place, one.reference]), [[0, 'own'], [3, undefined], [5, undefined]]);
}

function sharedLabelsShowTheAddress() {
  const addresses = ['1', '2', '3'].map(digit => `0x${digit.repeat(40)}`);
  codecs.labels.value = new Map(addresses.map((address, i) => [address, i ? 'ERC20Token' : 'Euro']));
  assert.deepEqual(addresses.map(codecs.nameOf), ['Euro', 'ERC20Token 0x22222222', 'ERC20Token 0x33333333']);
  codecs.labels.value = new Map();
}

function scaleMatchesVectors() {
  for (const [type, value, hex] of [
    ['bool', true, '01'], ['uint32', 258n, '02010000'], ['int16', -2n, 'feff'], ['uint128', 1000n, `e803${zeros(14)}`],
    ['uint160', 1000n, `${zeros(30)}03e8`], ['uint256', 1000n, `${zeros(30)}03e8`], ['int256', -2n, `${'ff'.repeat(31)}fe`],
    ['string', 'Alice', '14416c696365'], ['string', '汉', '0ce6b189'], ['string', '', '00'],
    ['bytes2', '0x0102', '0102'], ['address', `0x01${zeros(19)}`, `01${zeros(19)}`],
    ...[[63, 'fc'], [64, '0101'], [16_383, 'fdff'], [16_384, '02000100']].map(([size, prefix]) => ['bytes', `0x${zeros(size)}`, prefix + zeros(size)]),
    ['uint8[2][]', [[1n, 2n]], '040102'], ['(string,bool[])[2]', [['a', []], ['', [false]]], '046100000400'],
  ]) {
    assert.equal(encodeScale(parameters(type), [value]), `0x${hex}`, type);
    assert.deepEqual(decodeScale(parameters(type), `0x${hex}`), [value], type);
  }
}

function scaleRejectsMalformedData() {
  for (const [type, hex] of [
    ['bool', '02'], ['uint16', '01'], ['uint8', '0102'], ['string', ''], ['string', '0861'], ['string', '050061'],
    ['bytes', 'ff'.repeat(8)], ['uint8[]', 'feffffff'], ['()[99999][99999]', ''],
  ]) assert.throws(() => decodeScale(parameters(type), `0x${hex}`), /does not match the ABI/, `${type} ${hex}`);
  assert.throws(() => decodeScale([{ type: 'enum' }], '0x00'), /does not support the type enum/);
}

function liquidEventsHaveTwoTopicForms() {
  const abi = entriesOf(['event RegisterEvent(int16 code, string indexed account, uint128 indexed value)']);
  for (const signature of ['RegisterEvent', 'RegisterEvent(int16,string,uint128)']) {
    const log = { topics: [ethers.id(signature), ethers.id('alice'), `0x${zeros(16)}e803${zeros(14)}`], data: '0xffff' };
    assert.deepEqual(texts(decodeEvent(withKind(abi, 'liquid'), log)), ['-1', `hash ${ethers.id('alice')}`, '1000']);
    assert.equal(decodeEvent(withKind(abi, 'stylus'), log), undefined);
  }
}

function liquidPassesAddressesAsStrings() {
  const input = `${ethers.id('pay(string,uint8)').slice(0, 10)}082f6107`;
  assert.deepEqual(texts(decodeCall(entriesOf(['function pay(address, uint8)']), input, { isScale: true })), ['/a', '7']);
}

function stylusUsesKeccakInSmGroups() {
  status.value = { is_sm: true };
  assert.deepEqual(['evm', 'liquid', 'stylus'].map(kind => selectorOf({ ...entryOf('function get()'), kind })), ['0x299f7f9d', '0x299f7f9d', '0x6d4ce63c']);
  status.value = undefined;
}

function deploymentsCarryModuleAbiAndArguments() {
  const json = '[{"type":"constructor","inputs":[{"name":"\\u6c49","type":"uint8"}]}]';
  const liquid = { kind: 'liquid', module: '0x0061736d', abi: JSON.parse(json) }, stylus = { ...liquid, kind: 'stylus' };
  const head = `0xef5700000000040061736d00000044${Buffer.from(json).toString('hex')}`;
  assert.equal(initCode(liquid, [7n]), `${head}${zeros(31)}07`);
  assert.equal(initCode(stylus, [7n]), `${head}5585258d${zeros(31)}07`);
  assert.equal(initCode({ ...stylus, abi: [] }, []), '0xef5700000000040061736d00000000');
  assert.deepEqual(pathDeployment(liquid, [7n], 'a'), { to: '/apps/a', input: '0x100061736d0407', abi: json });
}

function wrappersYieldTheirCalls() {
  const [a, b] = ['a', 'b'].map(digit => `0x${digit.repeat(40)}`), id = ethers.ZeroHash;
  const callsOf = (signature, ...values) => codecs.unwrap(new ethers.Interface([`function ${signature}`]).encodeFunctionData(signature, values))
    .calls?.map(call => [call.to, call.value, call.data, call.isDelegate]);
  const first = [a, 5n, '0x12', false], second = [b, 0n, '0x', false], unpaid = [a, 0n, '0x12', false];
  const packed = (operation, to, value, data) => ethers.solidityPacked(['uint8', 'address', 'uint256', 'uint256', 'bytes'], [operation, to, value, ethers.dataLength(data), data]);
  const batch = ethers.concat([packed(0, a, 5, '0x12'), packed(1, b, 7, '0x')]), mode = prefix => prefix.padEnd(66, '0');
  const v6 = '(address,uint256,bytes,bytes,uint256,uint256,uint256,uint256,uint256,bytes,bytes)', v7 = '(address,uint256,bytes,bytes,bytes32,uint256,bytes32,bytes,bytes)';
  const operation = [a, 1, '0x', '0x12', id, 0, id, '0x', '0x'];
  for (const [expected, ...call] of [
    [[first, [b, 0n, '0x', true]], 'multiSend(bytes)', batch],
    [undefined, 'multiSend(bytes)', batch.slice(0, -2)],
    [undefined, 'multiSend(bytes)', packed(2, a, 0, '0x')],
    [[first], 'execTransactionFromModule(address,uint256,bytes,uint8)', a, 5, '0x12', 0],
    [[first, second], 'aggregate3Value((address,bool,uint256,bytes)[])', [[a, true, 5, '0x12'], [b, false, 0, '0x']]],
    [[[undefined, 0n, '0x12', false]], 'multicall(bytes[])', ['0x12']],
    [[unpaid], `handleOps(${v6}[],address)`, [[a, 1, '0x', '0x12', 0, 0, 0, 0, 0, '0x', '0x']], b],
    [[unpaid, unpaid], `handleAggregatedOps((${v7}[],address,bytes)[],address)`, [[[operation], b, '0x'], [[operation], b, '0x']], b],
    [[first, second], 'scheduleBatch(address[],uint256[],bytes[],bytes32,bytes32,uint256)', [a, b], [5, 0], ['0x12', '0x'], id, id, 1],
    [undefined, 'executeBatch(address[],bytes[])', [a, b], ['0x12']],
    [[first], 'execute(bytes32,bytes)', mode('0x00'), ethers.concat([a, ethers.toBeHex(5, 32), '0x12'])],
    [[first], 'execute(bytes32,bytes)', mode('0x01'), ethers.AbiCoder.defaultAbiCoder().encode(['(address,uint256,bytes)[]'], [[[a, 5, '0x12']]])],
  ]) assert.deepEqual(callsOf(...call), expected, call[0]);
}

function valuesShowWhatTheirDigitsHide() {
  const address = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8';
  const values = [ethers.MaxUint256, ethers.encodeBytes32String('发票 7'), ethers.id('x'), ethers.ZeroHash, '0x6869', [address.toLowerCase()]];
  const shown = codecs.shown(parameters('uint256,bytes32,bytes32,bytes32,bytes,address[]'), values);
  assert.deepEqual(shown.map(one => one.note), ['unlimited', '“发票 7”', '', '', '“hi”', '']);
  assert.equal(shown[5].text, `[${address}]`);
  status.value = { is_sm: true };
  const inSmGroup = codecs.checksummed(address);
  status.value = undefined;
  assert.notEqual(inSmGroup, address);
  assert.equal(codecs.parseAddress(inSmGroup), address.toLowerCase());
}

export function run() {
  argumentsAgreeWithTheCommandLine();
  wrappersYieldTheirCalls();
  valuesShowWhatTheirDigitsHide();
  amountsAgreeWithTheCommandLine();
  contractFormsKeepPlainNumbersInBaseUnits();
  columnsHaveOneType();
  timesInFilesAreLocal();
  transfersHaveTheirOwnReferences();
  sharedLabelsShowTheAddress();
  scaleMatchesVectors();
  scaleRejectsMalformedData();
  liquidEventsHaveTwoTopicForms();
  liquidPassesAddressesAsStrings();
  stylusUsesKeccakInSmGroups();
  deploymentsCarryModuleAbiAndArguments();
}
