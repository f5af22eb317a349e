<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { decodeCall, decodeOutput, reasonOf, withSelector, type Shown } from '../abi/coding';
import { abiOf, contractAt } from '../abi/contracts';
import { callGroup } from '../api/node';
import { useQuery } from '../api/query';
import type { ContractKind } from '../api/types';
import { bytes, coins, count, cut, visible } from '../text/format';
import { t } from '../text/language';
import AddressLink from './AddressLink.vue';
import DataTable from './DataTable.vue';
import ErrorNote from './ErrorNote.vue';
import PartTurner from './PartTurner.vue';
import WasmTag from './WasmTag.vue';

interface Call {
  place: number;
  depth: number;
  type: string;
  from: string;
  to: string | null;
  value: string;
  gas_used: number;
  input: string;
  input_size: number;
  output: string;
  error: string;
}

const props = defineProps<{ hash: string; isScale: boolean }>();
const SIZE = 50,
  first = ref(0);
const listed = (values: Shown[]): string => values.map(one => one.text).join(', ');

async function withWords(call: Call): Promise<Call & { text: string; result: string; kind: ContractKind | null }> {
  // A frame's input and output are in its caller's encoding.
  const isScale = call.depth === 0 ? props.isScale : (await contractAt(call.from)).kind === 'liquid';
  const abi = await abiOf(call.to),
    decoded = decodeCall(abi, call.input, { isScale });
  const name = withSelector(abi, 'function', call.input)[0]?.name ?? call.input.slice(0, 10);
  const text = decoded
    ? `${decoded.entry.name}(${listed(decoded.values)})`
    : call.input_size
      ? `${call.type.startsWith('CREATE') ? '' : name} ${bytes(call.input_size)}`
      : '';
  const result = decoded && !call.error ? listed(decodeOutput(decoded.entry, call.output, isScale)) : '';
  const kind = call.to ? (await contractAt(call.to)).kind : null;
  return { ...call, text, result, kind, error: call.error && (reasonOf(abi, call.output) || call.error) };
}

const trace = useQuery(async () => {
  const page = await callGroup<{ items: Call[]; count: number }>('trace', {
    hash: props.hash,
    from: first.value,
    count: SIZE,
  });
  return { ...page, items: await Promise.all(page.items.map(withWords)) };
}, [first]);
</script>

<template>
  <ErrorNote :error="trace.error" />
  <DataTable
    :label="t('Calls', '调用')"
    :count="trace.value?.items.length"
    :heads="[t('Call', '调用'), t('Details', '详情'), t('Value', '金额'), 'Gas']">
    <tr v-for="call in trace.value?.items" :key="call.place">
      <td :style="{ paddingLeft: `${Math.min(call.depth, 16) * 14}px` }">
        <span class="tag">{{ call.depth }} {{ call.type }}</span> <AddressLink v-if="call.to" :address="call.to" />{{
          ' '
        }}<WasmTag :kind="call.kind" />
      </td>
      <td class="wraps mono">
        {{ cut(visible(call.text), 300) }}
        <span v-if="call.result" class="faint">→ {{ cut(visible(call.result), 300) }} </span>{{ ' '
        }}<span class="bad">{{ cut(visible(call.error), 300) }}</span>
      </td>
      <td>{{ coins(call.value) }}</td>
      <td>{{ count(call.gas_used) }}</td>
    </tr>
  </DataTable>
  <PartTurner v-model="first" :total="trace.value?.count ?? 0" :size="SIZE" />
</template>
