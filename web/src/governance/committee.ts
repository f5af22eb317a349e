// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The committee and its proposals as its contracts answer them, and transactions to it.
import { encodeCall, entryOf } from '../abi/coding';
import { CHANGE, COMMITTEE, COMMITTEE_MANAGER, known, PROPOSALS, read } from '../abi/contracts';
import type { Value } from '../abi/values';
import { command, folder } from '../api/equivalents';
import { group, setting, web3 } from '../api/node';
import { fromOption } from '../keys/accounts';
import type { Order } from '../keys/send';

export const STATES = ['none', 'open', 'passed', 'rejected', 'withdrawn', 'expired'];
export const VOTING_BLOCKS = 604_800n;
export const VOTING_SECONDS = 604_800n;
const NO_LAST_BLOCK = Number.MAX_SAFE_INTEGER;
export const isTimed = (): boolean => setting('feature_timed_governance') === '1';

export interface Committee {
  voted: number;
  agreed: number;
  weights: Map<string, number>;
}
export type Change = [
  kind: bigint,
  account: string,
  contract: string,
  name: string,
  value: string,
  weight: bigint,
  rate: bigint,
  adds: boolean,
];
export interface Proposal {
  id: number;
  proposer: string;
  deadline: number;
  /** Set if the proposal expires at a time instead of after the block `deadline`. */
  expiresMs?: number;
  state: string;
  agree: string[];
  against: string[];
  changes: Change[];
  replaced: string[];
}

export async function readCommittee(): Promise<Committee> {
  const [voted, agreed, governors, weights] = await read<[bigint, bigint, string[], bigint[]]>(
    COMMITTEE,
    'getCommitteeInfo() returns (uint8, uint8, address[], uint32[])',
  );
  return {
    voted: Number(voted),
    agreed: Number(agreed),
    weights: new Map(governors.map((one, i) => [one, Number(weights[i])])),
  };
}

const proposalCount = async (): Promise<number> =>
  Number((await read<[bigint]>(PROPOSALS, '_proposalCount() returns (uint256)'))[0]);

async function readProposal(id: number): Promise<Proposal> {
  const [, proposer, , deadline, state, agree, against] = await read<
    [string, string, bigint, bigint, bigint, string[], string[]]
  >(PROPOSALS, 'getProposalInfo(uint256) returns (address, address, uint8, uint256, uint8, address[], address[])', id);
  // A committee with the first rules has one change in a proposal, and keeps no record.
  const [changes, replaced] = await read<[Change[], string[]]>(
    PROPOSALS,
    `getProposalRecord(uint256) returns (${CHANGE}[], string[])`,
    id,
  ).catch(async (): Promise<[Change[], string[]]> => [
    [await read<Change>(PROPOSALS, `getProposalChange(uint256) returns ${CHANGE}`, id)],
    [],
  ]);
  const proposal = {
    id,
    proposer,
    deadline: Number(deadline),
    state: STATES[Number(state)],
    agree,
    against,
    changes,
    replaced,
  };
  if (proposal.deadline !== NO_LAST_BLOCK) return proposal;
  const [expiry] = await read<[bigint]>(PROPOSALS, 'getProposalExpiry(uint256) returns (uint256)', id);
  const expiresMs = Number(expiry) * 1000;
  // The contract knows only the time of the latest block, which on an idle chain can be long ago.
  const hasExpired = proposal.state === 'open' && expiresMs + 1000 <= Date.now();
  return { ...proposal, expiresMs, state: hasExpired ? 'expired' : proposal.state };
}

export const PROPOSALS_SEARCHED_MAX = 200;

/** `closed` keeps the proposals that can no longer change. */
export async function cachedProposal(id: number, closed: Map<number, Proposal>): Promise<Proposal> {
  const proposal = closed.get(id) ?? (await readProposal(id));
  if (proposal.state !== 'open') closed.set(id, proposal);
  return proposal;
}

/** Returns the open proposals among the newest ones, newest first. */
export async function readOpenProposals(
  closed: Map<number, Proposal>,
): Promise<{ total: number; open: Proposal[]; isComplete: boolean }> {
  const total = await proposalCount(),
    open: Proposal[] = [];
  for (let id = total; id > Math.max(0, total - PROPOSALS_SEARCHED_MAX); id--) {
    const proposal = await cachedProposal(id, closed);
    if (proposal.state === 'open') open.push(proposal);
  }
  return { total, open, isComplete: total <= PROPOSALS_SEARCHED_MAX };
}

/** `verb` and `words`: of `hanse proposal`, around the folder. */
export function committeeOrder(
  method: string,
  values: Value[],
  verb: string,
  words: string[],
  options: string[] = [],
): Order {
  const rest = words.some(one => one.startsWith('-')) ? ['--', folder(), ...words] : [folder(), ...words];
  return {
    to: COMMITTEE_MANAGER,
    data: encodeCall(known(method), values),
    command: command('proposal', verb, '--group', group.value, '--from', fromOption(), ...options, ...rest),
  };
}

export const voteOrder = (id: number, agrees: boolean): Order =>
  committeeOrder('voteProposal', [BigInt(id), agrees], 'vote', [String(id)], agrees ? [] : ['--against']);

/** The state of the proposal if this account agreed now, by running that vote without effect. Undefined: it would be refused. */
export async function stateAfterAgreeing(id: number, from: string): Promise<string | undefined> {
  const asked = encodeCall(entryOf('function getProposalStatus(uint256)'), [id]);
  const calls = [
    { from, to: COMMITTEE_MANAGER, data: voteOrder(id, true).data },
    { to: PROPOSALS, data: asked },
  ];
  const [
    {
      calls: [vote, state],
    },
  ] = await web3<{ calls: { status: string; returnData: string }[] }[]>(
    'eth_simulateV1',
    { blockStateCalls: [{ calls }] },
    'latest',
  );
  return vote.status === '0x1' ? STATES[Number(state.returnData)] : undefined;
}
