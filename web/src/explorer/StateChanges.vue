<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { web3 } from '../api/node';
import { useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import PartTurner from '../components/PartTurner.vue';
import { coins } from '../text/format';
import { t } from '../text/language';
import { changesIn, DIFF_OPTIONS, type StateDiff } from './state-changes';

const SIZE = 50;

const props = defineProps<{ hash: string }>();
const first = ref(0),
  changes = useQuery(async () => changesIn(await web3<StateDiff>('debug_traceTransaction', props.hash, DIFF_OPTIONS)));

const hex = (value: bigint): string => `0x${value.toString(16)}`;
const nameOf = (field: string): string =>
  ({ balance: t('Balance', '余额'), nonce: 'Nonce' })[field] ?? `${t('Slot', '存储槽')} ${hex(BigInt(field))}`;
const textOf = (field: string, value: bigint): string =>
  field === 'balance' ? coins(String(value)) : field === 'nonce' ? String(value) : hex(value);
</script>

<template>
  <ErrorNote :error="changes.error" />
  <p v-if="!changes.value && !changes.error" class="faint" role="status">
    {{ t('Replaying the transaction…', '正在重放交易…') }}
  </p>
  <DataTable
    :label="t('State changes', '状态变更')"
    :count="changes.value?.length"
    :empty="t('No balance, nonce or storage slot changed.', '余额、Nonce 和存储槽均无变化。')"
    :heads="[t('Address', '地址'), t('Field', '字段'), t('Before', '变更前'), t('After', '变更后')]">
    <tr v-for="{ address, field, before, after } in changes.value?.slice(first, first + SIZE)" :key="address + field">
      <td><AddressLink :address="address" /></td>
      <td class="mono wraps">{{ nameOf(field) }}</td>
      <td class="mono wraps">{{ textOf(field, before) }}</td>
      <td class="mono wraps">{{ textOf(field, after) }}</td>
    </tr>
  </DataTable>
  <PartTurner v-model="first" :total="changes.value?.length ?? 0" :size="SIZE" />
  <p class="faint">
    {{
      t(
        'The list omits code, tables, and the data of built-in and Liquid contracts.',
        '此列表不含代码、表以及内置合约和 Liquid 合约的数据。',
      )
    }}
  </p>
</template>
