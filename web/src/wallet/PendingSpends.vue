<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import AddressLink from '../components/AddressLink.vue';
import type { PendingSpend } from '@hanse/wallet';
import { t } from '../text/language';
import { NButton } from '../ui';

defineProps<{ spends: PendingSpend[] }>();
const emit = defineEmits<{ acknowledge: [counter: bigint] }>();

const operations = computed(() => ({
  transfer: t('Transfer', '转账'),
  hold: t('Hold', '待结算款项'),
  withdrawal: t('Withdrawal', '取出'),
  refresh: t('Merge of your balance', '余额合并'),
}));

const outcomes = computed(() => ({
  waiting: t(
    'It has not been executed, but still can be. Your next transfer or withdrawal replaces it, so only one of them is paid.',
    '尚未执行，但仍可能执行。下一笔转账或取出会取代它，两者只会执行一笔。',
  ),
  executed: t('It was executed. Do not send it again.', '已执行，请勿重复发送。'),
  unknown: t(
    "It may have been executed. Look for it in your account's transactions before you send it again.",
    '可能已执行。重发前请先查看账户的交易记录。',
  ),
}));
</script>

<template>
  <section v-if="spends.length" class="panel" :aria-label="t('Interrupted payments', '中断的付款')">
    <h2>{{ t('Interrupted payments', '中断的付款') }}</h2>
    <div v-for="spend in spends" :key="spend.remainder" class="row spread">
      <p>
        {{ operations[spend.operation] }}
        <template v-if="spend.to">→ <AddressLink :address="spend.to" /></template>
        {{ t(`(sent after block ${spend.block}).`, `（在区块 ${spend.block} 之后发送）`) }}
        <strong>{{ outcomes[spend.status] }}</strong>
      </p>
      <NButton v-if="spend.status !== 'waiting'" @click="emit('acknowledge', spend.counter)">
        {{ t('Acknowledge', '已知悉') }}
      </NButton>
    </div>
  </section>
</template>
