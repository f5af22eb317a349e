<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { decodeOutput, type Shown } from '../abi/coding';
import { contractAt, revertReason } from '../abi/contracts';
import { abiAt, decodeCallAt, methodName } from '../abi/history';
import { useQuery } from '../api/query';
import type { ContractKind } from '../api/types';
import { TRACE_PAGE_SIZE, traceOf, type Frame, type Moment } from '../calls/trace';
import { bytes, coins, count, cut, visible } from '../text/format';
import { t } from '../text/language';
import AddressLink from './AddressLink.vue';
import DataTable from './DataTable.vue';
import ErrorNote from './ErrorNote.vue';
import PartTurner from './PartTurner.vue';
import WasmTag from './WasmTag.vue';

const props = defineProps<{ at: Moment; isScale: boolean }>();
const SIZE = 50,
  first = ref(0);
const listed = (values: Shown[]): string => values.map(one => one.text).join(', ');

async function withWords(call: Frame): Promise<Frame & { text: string; result: string; kind: ContractKind | null }> {
  // A frame's input and output are in its caller's encoding.
  const isScale = call.depth === 0 ? props.isScale : (await contractAt(call.from)).kind === 'liquid';
  const decoded = await decodeCallAt(call.to, call.input, props.at, isScale),
    name = decoded?.entry.name ?? (await methodName(call.to, call.input));
  const text = decoded
    ? `${decoded.entry.name}(${listed(decoded.values)})`
    : call.input_size
      ? `${call.type.startsWith('CREATE') ? '' : name} ${bytes(call.input_size)}`
      : '';
  const result = decoded && !call.error ? listed(decodeOutput(decoded.entry, call.output, isScale)) : '';
  const kind = call.to ? (await contractAt(call.to)).kind : null;
  const error = call.error && ((await revertReason(await abiAt(call.to, props.at), call.output)) || call.error);
  return { ...call, text, result, kind, error };
}

const trace = useQuery(async () => {
  const offset = first.value % TRACE_PAGE_SIZE,
    page = await traceOf(props.at, first.value - offset);
  return { ...page, items: await Promise.all(page.items.slice(offset, offset + SIZE).map(withWords)) };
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
        <span v-if="call.is_undone && !call.error" class="tag warning">{{ t('rolled back', '已回滚') }}</span>
      </td>
      <td class="wraps mono">
        {{ cut(visible(call.text), 300) }}
        <span v-if="call.result" class="faint">→ {{ cut(visible(call.result), 300) }} </span>{{ ' '
        }}<span class="bad">{{ cut(visible(call.error), 300) }}</span>
      </td>
      <td>{{ call.type === 'DELEGATECALL' ? '–' : coins(call.value) }}</td>
      <td>{{ count(call.gas_used) }}</td>
    </tr>
  </DataTable>
  <PartTurner v-model="first" :total="trace.value?.count ?? 0" :size="SIZE" />
</template>
