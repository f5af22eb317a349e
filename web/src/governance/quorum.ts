// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whether a group decides, and how much more it could lose.
import { callGroup } from '../api/node';
import type { Member } from '../api/types';
import { t } from '../text/language';

export interface Outlook { level: 'good' | 'warning' | 'error'; text: string }

const sealersOf = (members: Member[]): Member[] => members.filter(one => one.role === 'sealer');
const sum = (some: Member[]): number => some.reduce((weight, one) => weight + one.weight, 0);

/** `needed`: the quorum. `without`: the id of a member that is taken to be away. */
export function outlookOf(members: Member[], needed: number, without?: string): Outlook {
  const sealers = sealersOf(members), total = sum(sealers), present = sealers.filter(one => one.number !== null && one.id !== without);
  const share = t(`weight ${sum(present)} of ${total} votes, ${needed} is needed`, `在线权重 ${sum(present)}/${total}，需要 ${needed}`);
  if (sum(present) < needed) return { level: 'error', text: `${t('nothing is decided', '无法出块')}: ${share}` };
  const bearsOneMore = sum(present) - Math.max(...present.map(one => one.weight)) >= needed;
  return bearsOneMore ? { level: 'good', text: `${t('it goes on, and bears one more loss', '继续出块，还能再容忍一个节点故障')}: ${share}` }
    : { level: 'warning', text: `${t('it goes on, but one more loss can stop it', '继续出块，但再有节点故障就可能停止')}: ${share}` };
}

/** Of members that the group does not have yet. */
export async function outlookWith(members: Member[]): Promise<Outlook> {
  return outlookOf(members, (await callGroup<{ quorum: number }>('quorum', { weight: sum(sealersOf(members)) })).quorum);
}
