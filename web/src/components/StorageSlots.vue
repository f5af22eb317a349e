<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref, watch } from 'vue';
import { valueOf } from '../abi/values';
import { head, web3 } from '../api/node';
import { useQuery } from '../api/query';
import { t } from '../text/language';
import DataTable from './DataTable.vue';
import ErrorNote from './ErrorNote.vue';
import TextField from './TextField.vue';

const props = defineProps<{ address: string }>();
const typed = ref('0');
const slots = useQuery(
  async () => {
    const first = valueOf({ name: t('slot', '槽位'), type: 'uint256' }, typed.value || '0') as bigint;
    const places = Array.from({ length: 8 }, (_, i) => `0x${BigInt.asUintN(256, first + BigInt(i)).toString(16)}`);
    return Promise.all(
      places.map(async place => ({
        place,
        value: await web3<string>('eth_getStorageAt', props.address, place, 'latest'),
      })),
    );
  },
  [],
  { on: [head] },
);
watch(typed, slots.reload);
</script>

<template>
  <TextField v-model="typed" :label="t('Start slot', '起始槽位')" />
  <ErrorNote :error="slots.error" />
  <DataTable :label="t('Storage', '存储')" :count="slots.value?.length" :heads="[t('Slot', '槽位'), t('Value', '值')]">
    <tr v-for="slot in slots.value" :key="slot.place" class="mono">
      <td>{{ slot.place }}</td>
      <td>{{ slot.value }}</td>
    </tr>
  </DataTable>
</template>
