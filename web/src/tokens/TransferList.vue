<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The token transfers that an address sent or received or, for a token contract, emitted.
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { isTruncated } from '../abi/coding';
import { link, web3 } from '../api/node';
import { useAction, usePages } from '../api/query';
import type { LogEntry, TransactionSummary } from '../api/types';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import PageTurner from '../components/PageTurner.vue';
import { csv, download } from '../text/files';
import { decimal, short, time } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { unitOf } from './metadata';
import TokenBalances from './TokenBalances.vue';
import TransferCells from './TransferCells.vue';
import { transfersIn, type Transfer } from './transfers';

/** A row without a transfer marks a transaction whose events the node did not list in full. */
interface Row { tx: TransactionSummary; transfer?: Transfer }

const LISTED_EVENTS_MAX = 20;  // The node's limit for each transaction in a list.

const props = defineProps<{ address: string }>();
const pages = usePages<TransactionSummary>('transactions', () => ({ address: props.address, only: 'transfers' }));

function isPartial({ events = [], event_count: total }: TransactionSummary): boolean {
  return events.some(isTruncated) || (events.length === LISTED_EVENTS_MAX && events.at(-1)!.place + 1 < total);
}

const transfersOf = (events: LogEntry[] = []): Transfer[] => events.flatMap(transfersIn).filter(one => [one.token, one.from, one.to].includes(props.address)).reverse();
const rowsOf = (tx: TransactionSummary): Row[] => [...isPartial(tx) ? [{ tx }] : [], ...transfersOf(tx.events).map(transfer => ({ tx, transfer }))];
const rows = computed(() => pages.query.value?.items.flatMap(rowsOf));
const ownTransfers = computed(() => (rows.value ?? []).flatMap(row => row.transfer ?? []).filter(one => [one.from, one.to].includes(props.address)));

async function cellsOf(tx: TransactionSummary, { standard, token, from, to, id, amount }: Transfer): Promise<unknown[]> {
  const unit = await unitOf(token), decimals = standard === 'ERC-20' ? unit.decimals : 0;
  return [tx.hash, tx.block, new Date(tx.time_ms).toISOString(), standard, token, unit.symbol, from, to, id?.toString(),
    decimals === undefined ? '' : decimal(amount, decimals).replaceAll(',', ''), String(amount)];
}

const exporting = useAction();
const save = (): Promise<void> => exporting.run(async () => {
  const lines: unknown[][] = [['hash', 'block', 'time', 'standard', 'token', 'symbol', 'from', 'to', 'id', 'amount', 'base_units']];
  for (const tx of pages.query.value!.items) {
    const events = isPartial(tx) ? (await web3<{ logs: LogEntry[] }>('eth_getTransactionReceipt', tx.hash)).logs : tx.events;
    for (const transfer of transfersOf(events)) lines.push(await cellsOf(tx, transfer));
  }
  download(`transfers-${props.address.slice(0, 10)}.csv`, csv(lines));
});
</script>

<template>
  <TokenBalances :owner="address" :transfers="ownTransfers" />
  <DataTable :label="t('Token transfers', '代币转账')" :count="rows?.length" :empty="t('No token transfers found.', '暂无代币转账。')"
             :heads="[t('Transaction', '交易'), t('Time', '时间'), t('From', '发送方'), t('To', '接收方'), t('Amount', '数量')]">
    <tr v-for="({ tx, transfer }, i) in rows" :key="i">
      <td><RouterLink class="mono" :to="link(`transaction/${tx.hash}`)">{{ short(tx.hash) }}</RouterLink></td>
      <td>{{ time(tx.time_ms) }}</td>
      <TransferCells v-if="transfer" :transfer="transfer" />
      <td v-else colspan="3"><span class="tag warning">{{ t('Open this transaction to see its other transfers', '打开该交易以查看其余转账') }}</span></td>
    </tr>
  </DataTable>
  <PageTurner :pages="pages">
    <NButton v-if="rows?.length" size="small" @click="save">{{ t('Export page as CSV', '导出本页 CSV') }}</NButton>
  </PageTurner>
  <ErrorNote :error="exporting.error" />
</template>
