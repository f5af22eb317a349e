// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ABIs that the page knows: those saved for an address, the standards, the built-in contracts and the library.
import { groupCache } from '../api/cache';
import { ApiError } from '../api/client';
import { builtIn, callGroup, web3 } from '../api/node';
import type { ContractKind, Match, TransactionSummary } from '../api/types';
import { WRAPPER_ENTRIES } from '../calls/wrappers';
import { formatAmount } from '../text/amounts';
import { cut } from '../text/format';
import { t } from '../text/language';
import type { Unit } from '../tokens/metadata';
import {
  decode,
  decodeCall,
  describeError,
  encodeCall,
  entriesOf,
  entryOf,
  selectorOf,
  withKind,
  type Entry,
} from './coding';
import { WELL_KNOWN } from './well-known';

export const SYSTEM_CONFIG = builtIn(0x1000),
  TABLES = builtIn(0x1002),
  PERMISSIONS = builtIn(0x1005),
  FILES = builtIn(0x100e);
export const COMMITTEE_MANAGER = builtIn(0x10001),
  ACCOUNTS = builtIn(0x10003),
  COMMITTEE = builtIn(0x10011),
  PROPOSALS = builtIn(0x10012);
export const CHANGE =
  '(uint8 kind, address account, address contract_, string name, string value, uint32 weight, uint8 rate, bool adds)';

export const TRANSFER_EVENTS = [
  'event Transfer(address indexed from, address indexed to, uint256 amount)',
  'event Transfer(address indexed from, address indexed to, uint256 indexed id)',
  'event TransferSingle(address indexed operator, address indexed from, address indexed to, uint256 id, uint256 amount)',
  'event TransferBatch(address indexed operator, address indexed from, address indexed to, uint256[] ids, uint256[] amounts)',
];

const KNOWN = entriesOf([
  'error Error(string reason)',
  'error Panic(uint256 code)',
  'error ERC20InsufficientBalance(address sender, uint256 balance, uint256 needed)',
  'error ERC20InsufficientAllowance(address spender, uint256 allowance, uint256 needed)',
  'error ERC721NonexistentToken(uint256 tokenId)',
  'error ERC721InsufficientApproval(address operator, uint256 tokenId)',
  'error ERC1155InsufficientBalance(address sender, uint256 balance, uint256 needed, uint256 tokenId)',
  'error OwnableUnauthorizedAccount(address account)',
  'error AccessControlUnauthorizedAccount(address account, bytes32 neededRole)',
  'function transfer(address to, uint256 amount)',
  'function transferFrom(address from, address to, uint256 amount)',
  'function approve(address spender, uint256 amount)',
  'function safeTransferFrom(address from, address to, uint256 id)',
  'function setApprovalForAll(address operator, bool approved)',
  ...TRANSFER_EVENTS,
  'event Approval(address indexed owner, address indexed spender, uint256 amount)',
  'event ApprovalForAll(address indexed owner, address indexed operator, bool approved)',
  'function setValueByKey(string key, string value)',
  'function addSealer(string node, uint256 weight)',
  'function addObserver(string node)',
  'function setWeight(string node, uint256 weight)',
  'function rotateWorkingSealer(string key, string input, string proof)',
  'function userAdd(string user, uint256 balance)',
  'function userTransfer(string from, string to, uint256 amount)',
  'function mkdir(string path)',
  'function link(string path, string target, string abi)',
  'function createTable(string name, (string key, string[] columns) table)',
  'function createKVTable(string name, string key, string value)',
  'function get(string key)',
  'function set(string key, string value)',
  'function insert((string key, string[] values) row)',
  'function update(string key, (string column, string value)[] changes)',
  'function remove(string key)',
  'function setContractStatus(address contract_, uint8 status)',
  'function setAccountStatus(address account, uint8 status)',
  'function setMethodAuthType(address contract_, bytes4 method, uint8 rule)',
  'function openMethodAuth(address contract_, bytes4 method, address account)',
  'function closeMethodAuth(address contract_, bytes4 method, address account)',
  'function createUpdateGovernorProposal(address account, uint32 weight, uint256 blocks)',
  'function createSetRateProposal(uint8 voted, uint8 agreed, uint256 blocks)',
  'function createSetDeployAuthTypeProposal(uint8 rule, uint256 blocks)',
  'function createModifyDeployAuthProposal(address account, bool allowed, uint256 blocks)',
  'function createResetAdminProposal(address account, address contract_, uint256 blocks)',
  'function createSetConsensusWeightProposal(string node, uint32 weight, bool adds, uint256 blocks)',
  'function createRmNodeProposal(string node, uint256 blocks)',
  'function createSetSysConfigProposal(string key, string value, uint256 blocks)',
  `function createProposal(${CHANGE}[] changes, uint256 blocks)`,
  `function createTimedProposal(${CHANGE}[] changes, uint256 seconds_)`,
  'function voteProposal(uint256 id, bool agrees)',
  'function revokeProposal(uint256 id)',
  ...WELL_KNOWN,
]).concat(WRAPPER_ENTRIES);

export const known = (name: string): Entry => KNOWN.find(one => one.name === name)!;

/** Of a proxy, `abi` has the entries of its implementation too. It is empty where what was saved or deployed is no ABI. */
export interface Contract {
  abi: Entry[];
  implementation: string | null;
  implementations: string[];
  delegate?: string | null;
  isUnavailable?: boolean;
  kind: ContractKind | null;
  path: string;
  verified?: Match | null;
  implementationVerified?: Match | null;
}

function entriesIn(json: string): Entry[] {
  try {
    return entriesOf(JSON.parse(json));
  } catch {
    return [];
  }
}

async function readOwnContract(address: string, block?: number): Promise<Contract> {
  const found = await callGroup<Omit<Contract, 'abi'> & { abi: string }>('contract', { address, block });
  return { ...found, abi: withKind(entriesIn(found.abi), found.kind) };
}

export async function readContract(address: string, block?: number): Promise<Contract> {
  const own = await readOwnContract(address, block),
    chain = (await Promise.all(own.implementations.map(one => readOwnContract(one)))).reverse();
  return { ...own, abi: [...chain, own].flatMap(one => one.abi), implementationVerified: chain[0]?.verified };
}

const contracts = groupCache<Contract>(key => {
  const [address, block] = key.split(' ');
  return readContract(address, block ? Number(block) : undefined).catch(() => ({
    abi: [],
    implementation: null,
    implementations: [],
    kind: null,
    path: '',
    isUnavailable: true,
  }));
});
/** Takes an address, or "ADDRESS BLOCK" for the contract as it was after that block. */
export const contractAt = contracts.get;

const entriesBySelector = groupCache(async type => {
  const found = new Map<string, Entry[]>();
  const [saved, library] = await Promise.all([
    callGroup<string[]>('abi-entries', { type }).catch(() => []),
    import('virtual:library-abi').then(
      all => all.default.filter(text => JSON.parse(text).type === type),
      () => [],
    ),
  ]);
  for (const text of [...saved, ...library])
    for (const entry of entriesIn(`[${text.startsWith('{') ? text : JSON.stringify(text)}]`))
      found.set(selectorOf(entry), [...(found.get(selectorOf(entry)) ?? []), { ...entry, isGuess: true }]);
  return found;
});

/** Returns the entries of all saved and verified ABIs, and then of the contract library, whose selector starts `data`. */
export async function savedEntries(type: 'function' | 'event' | 'error', data: string): Promise<Entry[]> {
  return data.length < 10 ? [] : ((await entriesBySelector.get(type)).get(data.slice(0, 10)) ?? []);
}

export function forgetAbis(): void {
  contracts.clear();
  entriesBySelector.clear();
}

export function withKnown(contract?: Contract): Entry[] {
  return [...(contract?.abi ?? []), ...KNOWN, ...(contract?.kind === 'stylus' ? withKind(KNOWN, 'stylus') : [])];
}

export const abiOf = async (address: string | null): Promise<Entry[]> =>
  withKnown(address ? await contractAt(address) : undefined);

const AMOUNT_ERRORS = /^(ERC20Insufficient(Balance|Allowance)|(Balance|Allowance)TooLow|PoolFull)$/;

/**
 * Names the error in a reverted call's output, and any errors that it wraps. Returns an empty string if no ABI has it.
 * `unit` is that of the call's amounts.
 */
export async function revertReason(abi: Entry[], output: string, unit?: Unit, depthLeft = 4): Promise<string> {
  const decoded =
    decodeCall([...abi, ...KNOWN], output, { type: 'error' }) ??
    decodeCall(await savedEntries('error', output), output, { type: 'error' });
  if (!decoded) return '';
  for (const [i, value] of decoded.values.entries())
    if (value.type === 'bytes' && depthLeft)
      value.text = (await revertReason(abi, decoded.raw[i] as string, unit, depthLeft - 1)) || value.text;
    else if (value.type === 'uint256' && unit?.decimals !== undefined && AMOUNT_ERRORS.test(decoded.entry.name))
      value.text = formatAmount(decoded.raw[i] as bigint, { symbol: cut(unit.symbol, 16), decimals: unit.decimals });
  return describeError(decoded);
}

/** Returns the address whose ABI decodes a transaction. For a link, that is its current target, which may not be the contract that ran. */
export async function recipientOf({ to, path }: TransactionSummary): Promise<string | null> {
  if (!to || !path || (await contractAt(to)).path) return to;
  const [target] = await read<[string]>(FILES, 'readlink(string) returns (address)', path).catch(() => [to]);
  return BigInt(target) ? target : to;
}

/** An error of a call that reverted gets the contract's own words. */
export async function explained<Answer>(asked: Promise<Answer>, abi: Entry[], unit?: Unit): Promise<Answer> {
  try {
    return await asked;
  } catch (error) {
    const reason = error instanceof ApiError && (await revertReason(abi, error.data, unit));
    throw reason ? new Error(reason) : error;
  }
}

/** Asks a contract, by a line like `count(string) returns (uint32)`. */
export async function read<Values extends unknown[]>(to: string, line: string, ...values: unknown[]): Promise<Values> {
  const entry = entryOf(`function ${line}`);
  return decode(
    entry.outputs,
    await explained(web3<string>('eth_call', { to, data: encodeCall(entry, values) }, 'latest'), []),
  ) as Values;
}

/** Throws if the path is invalid or already exists. */
export async function requireUnusedPath(path: string): Promise<void> {
  const NOT_FOUND = -53001n;
  const [code] = await read<[bigint]>(FILES, 'list(string, uint256, uint256) returns (int256)', path, 0, 1);
  if (code >= 0n)
    throw new Error(t(`${path} already exists. Choose another path.`, `${path} 已存在，请使用其他路径。`));
  if (code !== NOT_FOUND)
    throw new Error(
      t(
        'Invalid path. Use letters, digits and underscores, with at most 6 levels and 128 characters.',
        '路径无效：请使用字母、数字和下划线，最多 6 级、128 个字符。',
      ),
    );
}
