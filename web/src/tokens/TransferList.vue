<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The token transfers that an address sent or received or, for a token contract, emitted.
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { isTruncated } from '../abi/coding';
import { link, web3 } from '../api/node';
import { usePages } from '../api/query';
import type { LogEntry, TransactionSummary } from '../api/types';
import DataTable from '../components/DataTable.vue';
import ExportButton from '../components/ExportButton.vue';
import PageTurner from '../components/PageTurner.vue';
import TextField from '../components/TextField.vue';
import { useFilters, useQueryParameter } from '../explorer/filters';
import ListFilters from '../explorer/ListFilters.vue';
import { short, time, timeHeading } from '../text/format';
import { t } from '../text/language';
import { amountCells } from './balances';
import { unitOf } from './metadata';
import TransferCells from './TransferCells.vue';
import { transfersIn, type Transfer } from './transfers';

/** A row without a transfer marks a transaction whose events the node did not list in full. */
interface Row {
  tx: TransactionSummary;
  transfer?: Transfer;
}

const props = defineProps<{ address: string; isToken?: boolean }>();
const filters = useFilters(),
  onlyToken = useQueryParameter('token');
const pages = usePages<TransactionSummary>('transactions', () => ({
  ...filters.value,
  address: props.address,
  only: 'transfers',
}));

const isPartial = (tx: TransactionSummary): boolean => Boolean(tx.omitted_events || tx.events?.some(isTruncated));

const partiesOf = ({ token, from, to }: Transfer): string[] =>
  filters.value.direction ? [filters.value.direction === 'in' ? to : from] : [token, from, to];
const transfersOf = (events: LogEntry[] = []): Transfer[] =>
  events
    .flatMap(transfersIn)
    .filter(one => partiesOf(one).includes(props.address) && one.token.includes(onlyToken.value.trim().toLowerCase()))
    .reverse();
const rowsOf = (tx: TransactionSummary): Row[] => [
  ...(isPartial(tx) ? [{ tx }] : []),
  ...transfersOf(tx.events).map(transfer => ({ tx, transfer })),
];
const rows = computed(() => pages.query.value?.items.flatMap(rowsOf));

async function cellsOf(tx: TransactionSummary, transfer: Transfer): Promise<unknown[]> {
  const { standard, token, from, to } = transfer;
  return [
    tx.hash,
    tx.block,
    new Date(tx.time_ms).toISOString(),
    standard,
    token,
    (await unitOf(token)).symbol,
    from,
    to,
    ...(await amountCells(transfer)),
  ];
}

const HEADS = ['hash', 'block', 'time', 'standard', 'token', 'symbol', 'from', 'to', 'id', 'amount', 'base_units'];
async function exportedRows(tx: TransactionSummary): Promise<unknown[][]> {
  const events = isPartial(tx)
    ? (await web3<{ logs: LogEntry[] }>('eth_getTransactionReceipt', tx.hash)).logs
    : tx.events;
  return Promise.all(transfersOf(events).map(transfer => cellsOf(tx, transfer)));
}
</script>

<template>
  <ListFilters :has-direction="!isToken">
    <TextField v-if="!isToken" v-model="onlyToken" :label="t('Token contract address', '代币合约地址')" hint="0x…" />
  </ListFilters>
  <DataTable
    :label="t('Token transfers', '代币转账')"
    :count="rows?.length"
    :empty="
      pages.query.value?.older
        ? t('No transfers in this block range. Try older blocks.', '当前区块范围内没有转账，请查看更早的区块。')
        : t('No token transfers found.', '暂无代币转账。')
    "
    :heads="[t('Transaction', '交易'), timeHeading(), t('From', '发送方'), t('To', '接收方'), t('Amount', '数量')]">
    <tr v-for="({ tx, transfer }, i) in rows" :key="i">
      <td>
        <RouterLink class="mono" :to="link(`transaction/${tx.hash}`)">{{ short(tx.hash) }}</RouterLink>
      </td>
      <td>{{ time(tx.time_ms) }}</td>
      <TransferCells v-if="transfer" :transfer="transfer" />
      <td v-else colspan="3">
        <span class="tag warning">{{
          t('Open this transaction to see its other transfers', '打开该交易以查看其余转账')
        }}</span>
      </td>
    </tr>
  </DataTable>
  <PageTurner :pages="pages">
    <ExportButton
      :key="JSON.stringify(filters) + onlyToken"
      :pages="pages"
      :name="`transfers-${address.slice(0, 10)}`"
      :heads="HEADS"
      :rows-of="exportedRows" />
  </PageTurner>
</template>
