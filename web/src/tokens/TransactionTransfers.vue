<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// A transaction's transfers. The list opens at the reference that a search has found.
import { ref } from 'vue';
import DataTable from '../components/DataTable.vue';
import PartTurner from '../components/PartTurner.vue';
import { useQueryParameter } from '../explorer/filters';
import { t } from '../text/language';
import TransferCells from './TransferCells.vue';
import type { Transfer } from './transfers';

const props = defineProps<{ title: string; transfers: Transfer[] }>();
const SIZE = 25,
  wanted = useQueryParameter('reference');
const isWanted = (one: Transfer): boolean => wanted.value !== '' && one.reference === wanted.value;
const first = ref(SIZE * Math.floor(Math.max(0, props.transfers.findIndex(isWanted)) / SIZE));
</script>

<template>
  <section class="panel" data-transfers>
    <h2>{{ title }}</h2>
    <DataTable
      :label="title"
      :count="transfers.length"
      :heads="[t('From', '发送方'), t('To', '接收方'), t('Amount', '数量'), t('Reference', '附言')]">
      <tr v-for="(transfer, i) in transfers.slice(first, first + SIZE)" :key="i" :aria-current="isWanted(transfer)">
        <TransferCells :transfer="transfer" />
      </tr>
    </DataTable>
    <PartTurner v-model="first" :total="transfers.length" :size="SIZE" />
  </section>
</template>

<style scoped>
[aria-current='true'] {
  background: var(--warning-ground);
}
</style>
