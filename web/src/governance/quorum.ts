// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whether a group decides, and how much more it could lose.
import { callGroup, isAnswering, isCurrent } from '../api/node';
import type { Member, Status } from '../api/types';
import { t } from '../text/language';

export interface Outlook {
  level: 'good' | 'warning' | 'error';
  text: string;
}

const sealersOf = (members: Member[]): Member[] => members.filter(one => one.role === 'sealer');
const sum = (some: Member[]): number => some.reduce((weight, one) => weight + one.weight, 0);

/** `needed`: the quorum. `without`: the id of a member that is taken to be away. */
export function outlookOf(members: Member[], needed: number, without?: string): Outlook {
  const sealers = sealersOf(members),
    total = sum(sealers),
    present = sealers.filter(one => one.number !== null && one.id !== without);
  const share = t(
    `${sum(present)} of ${total} voting weight online, quorum is ${needed}`,
    `在线权重 ${sum(present)}/${total}，法定权重 ${needed}`,
  );
  if (sum(present) < needed) return { level: 'error', text: `${t('No quorum', '未达法定权重，无法出块')}: ${share}` };
  const bearsOneMore = sum(present) - Math.max(...present.map(one => one.weight)) >= needed;
  return bearsOneMore
    ? { level: 'good', text: `${t('Can tolerate another failure', '正常出块，可再容忍一个节点故障')}: ${share}` }
    : {
        level: 'warning',
        text: `${t('Another failure could stall the group', '正常出块，但再有节点故障可能导致停止出块')}: ${share}`,
      };
}

/** A node that is not current can still tell that it lacks a quorum, but not that the group is well. */
export function currentOutlook({ members, quorum }: Status): Outlook {
  const outlook = outlookOf(members, quorum);
  return isCurrent.value || (isAnswering.value && outlook.level === 'error')
    ? outlook
    : { level: 'warning', text: t('unknown', '未知') };
}

/** Of members that the group does not have yet. */
export async function outlookWith(members: Member[]): Promise<Outlook> {
  return outlookOf(
    members,
    (await callGroup<{ quorum: number }>('quorum', { weight: sum(sealersOf(members)) })).quorum,
  );
}
