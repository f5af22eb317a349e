<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { isTruncated } from '../abi/coding';
import type { Transaction } from '../api/types';
import DataTable from '../components/DataTable.vue';
import PartTurner from '../components/PartTurner.vue';
import { t } from '../text/language';
import TransferCells from './TransferCells.vue';
import { transfersIn } from './transfers';

const props = defineProps<{ tx: Transaction }>();
const SIZE = 25,
  first = ref(0),
  events = computed(() => props.tx.events ?? []);
const transfers = computed(() => events.value.flatMap(transfersIn));
const range = computed(() => `${events.value[0].place + 1}–${events.value.at(-1)!.place + 1}`);
watch(
  () => events.value[0]?.place,
  () => {
    first.value = 0;
  },
);
</script>

<template>
  <section v-if="transfers.length" class="panel" data-transfers>
    <h2>{{ t('Token transfers', '代币转账') }}</h2>
    <p v-if="events.length < tx.event_count" class="note warning">
      {{
        t(
          `Showing transfers from events ${range} of ${tx.event_count}. Page through the events below to see the rest.`,
          `当前显示第 ${range} 个事件（共 ${tx.event_count} 个）中的转账。翻阅下方事件可查看其余转账。`,
        )
      }}
    </p>
    <p v-if="events.some(isTruncated)" class="note warning">
      {{ t('This list omits events that are too large to decode.', '此列表不含因过大而无法解码的事件。') }}
    </p>
    <DataTable
      :label="t('Token transfers', '代币转账')"
      :count="transfers.length"
      :heads="[t('From', '发送方'), t('To', '接收方'), t('Amount', '数量')]">
      <tr v-for="(transfer, i) in transfers.slice(first, first + SIZE)" :key="i">
        <TransferCells :transfer="transfer" />
      </tr>
    </DataTable>
    <PartTurner v-model="first" :total="transfers.length" :size="SIZE" />
  </section>
</template>
