<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { callGroup, isAnswering, isCurrent, link } from '../api/node';
import { useQuery } from '../api/query';
import type { Network, Status } from '../api/types';
import type { Proposal } from '../governance/committee';
import { count, visible } from '../text/format';
import { t } from '../text/language';
import { toleratedFailures } from './tolerance';

const props = defineProps<{ status: Status }>();
const EXPIRY_WARNING_DAYS = 30;
const sealers = computed(() => props.status.members.filter(one => one.role === 'sealer'));
const online = computed(() => sealers.value.filter(one => one.number !== null).length);
const tolerated = computed(() => toleratedFailures(props.status.members, props.status.quorum));

const verdict = computed(() => {
  const { alerts } = props.status;
  if (isAnswering.value && tolerated.value < 0)
    return { level: 'error', text: t('This node cannot reach a quorum', '本节点连接的共识节点不足') };
  if (!isCurrent.value) return { level: 'warning', text: t('Health is unknown', '运行状态未知') };
  if (alerts.length || online.value < sealers.value.length)
    return {
      level: alerts.some(one => one.level === 'error') ? 'error' : 'warning',
      text: t('The chain needs attention', '链需要关注'),
    };
  return { level: 'good', text: t('The chain is healthy', '链运行正常') };
});

const expiry = useQuery(
  async () => {
    const first = (await callGroup<Network>('network')).certificates.toSorted((a, b) => a.until_ms - b.until_ms).at(0);
    return first && { name: visible(first.name), days: Math.floor((first.until_ms - Date.now()) / 86_400_000) };
  },
  [],
  { everyMs: 60_000 },
);

const closed = new Map<number, Proposal>();
const openProposals = useQuery(
  async () => {
    if (!props.status.is_governed) return undefined;
    return (await import('../governance/committee')).readOpenProposals(closed);
  },
  [],
  { everyMs: 5_000 },
);
</script>

<template>
  <section class="note row spread" :class="verdict.level" data-health>
    <div>
      <h2>{{ verdict.text }}</h2>
      <p v-if="isCurrent || (isAnswering && tolerated < 0)">
        {{
          t(
            `${online} of ${sealers.length} sealers are connected.`,
            `${sealers.length} 个共识节点中 ${online} 个在线。`,
          )
        }}
        <template v-if="tolerated > 0">{{
          t(`The group can lose ${tolerated} of them.`, `可容忍其中 ${tolerated} 个故障。`)
        }}</template>
        <template v-else-if="tolerated === 0">{{
          t('One failure could stop the group.', '再有一个节点故障就可能停止出块。')
        }}</template>
      </p>
    </div>
    <div class="reminders">
      <RouterLink
        v-if="openProposals.value !== undefined"
        :to="link('governance')"
        :class="{ urgent: openProposals.value.open.length }">
        {{ t('Open proposals:', '待表决提案：') }} {{ openProposals.value.open.length
        }}{{ openProposals.value.isComplete ? '' : '+' }}
      </RouterLink>
      <RouterLink
        v-if="expiry.value"
        :to="link('nodes')"
        :class="{ 'urgent bad': expiry.value.days < EXPIRY_WARNING_DAYS }">
        {{
          expiry.value.days < 0
            ? t('Expired certificate', '证书已过期')
            : t(
                `Days until a certificate expires: ${count(expiry.value.days)}`,
                `证书剩余天数：${count(expiry.value.days)}`,
              )
        }}
        ({{ expiry.value.name }})
      </RouterLink>
    </div>
  </section>
</template>

<style scoped>
section {
  padding: 12px 16px;
  border-radius: 10px;
}
h2 {
  font-size: 17px;
}
.reminders {
  display: grid;
  font-size: 13px;
  line-height: 24px;
}
.urgent {
  font-weight: 600;
}
</style>
