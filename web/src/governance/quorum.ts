// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whether a group decides, and how much more it could lose.
import type { Member } from '../api/types';
import { t } from '../text/language';

export interface Outlook { level: 'good' | 'warning' | 'error'; text: string }

/** `without`: the id of a member that is taken to be away. */
export function outlookOf(members: Member[], consensus: string, without?: string): Outlook {
  const sealers = members.filter(one => one.role === 'sealer'), present = sealers.filter(one => one.number !== null && one.id !== without);
  const sum = (some: Member[]): number => some.reduce((weight, one) => weight + one.weight, 0);
  const total = sum(sealers), needed = consensus === 'raft' ? Math.floor(total / 2) + 1 : total - Math.floor((total - 1) / 3);
  const share = t(`weight ${sum(present)} of ${total} votes, ${needed} is needed`, `在线权重 ${sum(present)}/${total}，需要 ${needed}`);
  if (sum(present) < needed) return { level: 'error', text: `${t('nothing is decided', '无法出块')}: ${share}` };
  const bearsOneMore = sum(present) - Math.max(...present.map(one => one.weight)) >= needed;
  return bearsOneMore ? { level: 'good', text: `${t('it goes on, and bears one more loss', '继续出块，还能再容忍一个节点故障')}: ${share}` }
    : { level: 'warning', text: `${t('it goes on, but one more loss can stop it', '继续出块，但再有节点故障就可能停止')}: ${share}` };
}
