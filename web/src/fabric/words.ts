// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's codes, as people read them.
import { t } from '../text/language';
import type { Ordering } from './types';

const CAUSES: Record<string, [string, string]> = {
  MVCC_READ_CONFLICT: ['Another transaction changed a key after this one had read it.', '本交易读取某个键之后，该键被另一笔交易修改。'],
  PHANTOM_READ_CONFLICT: ['Another transaction changed a range of keys after this one had read it.', '本交易读取某个键范围之后，该范围被另一笔交易修改。'],
  ENDORSEMENT_POLICY_FAILURE: ['Its endorsements do not satisfy the policy.', '背书不满足背书策略。'],
  DUPLICATE_TXID: ['An earlier transaction has its id.', '此前已有相同 ID 的交易。'],
  BAD_PROPOSAL_TXID: ['Its id does not fit its nonce and creator.', '交易 ID 与其随机数和创建者不符。'],
  BAD_CREATOR_SIGNATURE: ['No member of the channel signed it.', '交易没有通道成员的有效签名。'],
  INVALID_CHAINCODE: ['Its chaincode is not defined on the channel as it names it.', '通道上没有与交易相符的链码定义。'],
  ILLEGAL_WRITESET: ['It writes what it may not write.', '交易写入了无权写入的数据。'],
  INVALID_CONFIG_TRANSACTION: ['The change of the configuration does not hold.', '配置变更无效。'],
  TARGET_CHAIN_NOT_FOUND: ['It is meant for another channel.', '交易属于另一个通道。'],
  UNSUPPORTED_TX_PAYLOAD: ['A channel takes no transaction of its type.', '通道不接受此类型的交易。'],
  INVALID_OTHER_REASON: ['The peer refused it.', '交易被 Peer 节点拒绝。'],
};

const ORDERER_WORDS: Record<string, [string, string]> = {
  consenter: ['consenter', '共识排序节点'], follower: ['follower', '跟随排序节点'],
  active: ['active', '运行中'], inactive: ['inactive', '未启用'], onboarding: ['catching up', '同步中'], failed: ['failed', '故障'],
};

/** The codes that are not listed each name a part that cannot be read. */
export const causeOf = (code: string): string => (Object.hasOwn(CAUSES, code) ? t(...CAUSES[code]) : t('It is malformed.', '交易格式有误。'));
export const ordererWord = (name: string): string => (Object.hasOwn(ORDERER_WORDS, name) ? t(...ORDERER_WORDS[name]) : name);

export function orderingInWords({ kind, consenters, may_fail: mayFail }: Ordering): string {
  const among = `${consenters} ${consenters === 1 ? 'consenter' : 'consenters'}: ${mayFail || 'none'}`;
  return kind === 'raft'
    ? t(`Raft, ${among} may stop, and none may lie`, `Raft，${consenters} 个共识节点：可容忍 ${mayFail} 个停机，不容忍作恶`)
    : t(`PBFT, ${among} may stop or lie`, `PBFT，${consenters} 个共识节点：可容忍 ${mayFail} 个停机或作恶`);
}
