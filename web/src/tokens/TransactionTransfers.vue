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
const SIZE = 25, first = ref(0), events = computed(() => props.tx.events ?? []);
const transfers = computed(() => events.value.flatMap(transfersIn));
watch(() => events.value[0]?.place, () => { first.value = 0; });
</script>

<template>
  <section v-if="transfers.length" class="panel" data-transfers>
    <h2>{{ t('Token transfers', '代币转账') }}</h2>
    <p v-if="events.length < tx.event_count || events.some(isTruncated)" class="note warning">{{ t('This list covers only the events that are shown in full below.', '此列表仅包含下方完整显示的事件。') }}</p>
    <DataTable :label="t('Token transfers', '代币转账')" :count="transfers.length" :heads="[t('From', '发送方'), t('To', '接收方'), t('Amount', '数量')]">
      <tr v-for="(transfer, i) in transfers.slice(first, first + SIZE)" :key="i"><TransferCells :transfer="transfer" /></tr>
    </DataTable>
    <PartTurner v-model="first" :total="transfers.length" :size="SIZE" />
  </section>
</template>
