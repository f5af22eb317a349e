// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ABIs that the page knows: those that were saved for an address, the standards, and the built-in contracts.
import { groupCache } from '../api/cache';
import { ApiError } from '../api/client';
import { builtIn, callGroup, web3 } from '../api/node';
import type { ContractKind, Match, TransactionSummary } from '../api/types';
import { t } from '../text/language';
import { decode, encodeCall, entriesOf, entryOf, reasonOf, withKind, type Entry } from './coding';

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
  'function voteProposal(uint256 id, bool agrees)',
  'function revokeProposal(uint256 id)',
]);

export const known = (name: string): Entry => KNOWN.find(one => one.name === name)!;

/** Of a proxy, `abi` has the entries of its implementation too. It is empty where what was saved or deployed is no ABI. */
export interface Contract {
  abi: Entry[];
  implementation: string | null;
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

async function readOwnContract(address: string): Promise<Contract> {
  const found = await callGroup<Omit<Contract, 'abi'> & { abi: string }>('contract', { address });
  return { ...found, abi: withKind(entriesIn(found.abi), found.kind) };
}

export async function readContract(address: string): Promise<Contract> {
  const own = await readOwnContract(address);
  if (!own.implementation) return own;
  const { abi, verified } = await readOwnContract(own.implementation);
  return { ...own, abi: [...abi, ...own.abi], implementationVerified: verified };
}

export const { get: contractAt, clear: forgetAbis } = groupCache<Contract>(address =>
  readContract(address).catch(() => ({ abi: [], implementation: null, kind: null, path: '' })),
);

export async function abiOf(address: string | null): Promise<Entry[]> {
  const contract = address ? await contractAt(address) : undefined;
  return [...(contract?.abi ?? []), ...KNOWN, ...(contract?.kind === 'stylus' ? withKind(KNOWN, 'stylus') : [])];
}

/** Like abiOf(), but prefers the implementation that an ERC-1967 proxy had before `block`, if the node still has that state. */
export async function abiAtBlock(address: string | null, block: number | null): Promise<Entry[]> {
  const IMPLEMENTATION_SLOT = '0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc';
  if (!address || !block || !(await contractAt(address)).implementation) return abiOf(address);
  const slot = await web3<string>(
    'eth_getStorageAt',
    address,
    IMPLEMENTATION_SLOT,
    `0x${(block - 1).toString(16)}`,
  ).catch(() => '0x0');
  return [...(BigInt(slot) ? (await contractAt(`0x${slot.slice(-40)}`)).abi : []), ...(await abiOf(address))];
}

/** Returns the address whose ABI decodes a transaction. For a link, that is its current target, which may not be the contract that ran. */
export async function recipientOf({ to, path }: TransactionSummary): Promise<string | null> {
  if (!to || !path || (await contractAt(to)).path) return to;
  const [target] = await read<[string]>(FILES, 'readlink(string) returns (address)', path).catch(() => [to]);
  return BigInt(target) ? target : to;
}

/** An error of a call that reverted gets the contract's own words. */
export async function explained<Answer>(asked: Promise<Answer>, abi: Entry[]): Promise<Answer> {
  try {
    return await asked;
  } catch (error) {
    const reason = error instanceof ApiError && reasonOf([...abi, ...KNOWN], error.data);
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
