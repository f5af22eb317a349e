<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The token transfers that an address sent or received or, for a token contract, emitted.
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { parseAddress } from '../abi/values';
import { callGroup, link } from '../api/node';
import { usePages } from '../api/query';
import type { TransactionSummary } from '../api/types';
import DataTable from '../components/DataTable.vue';
import ExportButton from '../components/ExportButton.vue';
import PageTurner from '../components/PageTurner.vue';
import TextField from '../components/TextField.vue';
import { useFilters, useQueryParameter } from '../explorer/filters';
import ListFilters from '../explorer/ListFilters.vue';
import { isoTime, short, time, timeHeading } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';
import { amountCells } from './balances';
import { unitOf } from './metadata';
import TransferCells from './TransferCells.vue';
import { allTransfersOf, isPartial, transfersIn, type Transfer } from './transfers';

/** A row without a transfer marks a transaction whose events the node did not list in full. */
interface Row {
  tx: TransactionSummary;
  transfer?: Transfer;
}

const props = defineProps<{ address: string; isToken?: boolean }>();
const filters = useFilters(),
  onlyToken = useQueryParameter('token');
function tokenIn(typed: string): string | undefined {
  if (/^(0x)?[\da-f]{40}$/i.test(typed.trim())) return parseAddress(typed);
  if (!typed.trim()) return undefined;
  throw new Error(
    t('Enter the token’s whole address, not its name or symbol.', '请输入完整的代币合约地址，而非名称或符号。'),
  );
}
const pages = usePages<TransactionSummary>(
  'transactions',
  () => ({ ...filters.value, address: props.address, only: 'transfers', token: onlyToken.value }),
  async (method, given = {}) => callGroup(method, { ...given, token: tokenIn(String(given.token)) }),
);

const partiesOf = ({ token, from, to }: Transfer): string[] =>
  filters.value.direction ? [filters.value.direction === 'in' ? to : from] : [token, from, to];
const listed = (transfers: Transfer[]): Transfer[] =>
  transfers
    .filter(one => partiesOf(one).includes(props.address) && one.token.endsWith(onlyToken.value.trim().toLowerCase()))
    .reverse();
const rowsOf = (tx: TransactionSummary): Row[] => [
  ...(isPartial(tx) ? [{ tx }] : []),
  ...listed(transfersIn(tx.events ?? [])).map(transfer => ({ tx, transfer })),
];
const rows = computed(() => pages.query.value?.items.flatMap(rowsOf));

/** Returns an empty string in a token's list of other accounts' transfers. */
function directionOf({ from, to }: Transfer): string {
  if (from === props.address) return to === from ? 'self' : 'out';
  return to === props.address ? 'in' : '';
}

async function cellsOf(tx: TransactionSummary, transfer: Transfer): Promise<unknown[]> {
  const { standard, token, from, to } = transfer;
  return [
    tx.hash,
    tx.block,
    isoTime(tx.time_ms),
    standard,
    token,
    (await unitOf(token)).symbol,
    from,
    to,
    ...(await amountCells(transfer)),
    directionOf(transfer),
    transfer.reference,
    transfer.place,
  ];
}

const HEADS =
  'hash block time standard token symbol from to id amount base_units direction reference event_index'.split(' ');
const exportedRows = async (tx: TransactionSummary): Promise<unknown[][]> =>
  Promise.all(listed(await allTransfersOf(tx)).map(transfer => cellsOf(tx, transfer)));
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
    :heads="[
      t('Transaction', '交易'),
      timeHeading(),
      t('From', '发送方'),
      t('To', '接收方'),
      t('Amount', '数量'),
      t('Reference', '附言'),
    ]">
    <tr v-for="({ tx, transfer }, i) in rows" :key="i">
      <td>
        <RouterLink class="mono" :to="link(`transaction/${tx.hash}`)">{{ short(tx.hash) }}</RouterLink>
        {{ ' ' }}<span v-if="transfer && directionOf(transfer)" class="tag">{{ word(directionOf(transfer)) }}</span>
      </td>
      <td>{{ time(tx.time_ms) }}</td>
      <TransferCells v-if="transfer" :transfer="transfer" />
      <td v-else colspan="4">
        <span class="tag warning">{{
          t('Open this transaction to see its other transfers', '打开该交易以查看其余转账')
        }}</span>
      </td>
    </tr>
  </DataTable>
  <p class="faint">
    {{
      t(
        'Failed payments are under Transactions. Wrapping and unwrapping coins, as with WETH, emits no transfer, so it changes a balance without appearing here.',
        '失败的付款见“交易”。封装和解封原生币（如 WETH）不产生转账事件，因此会改变余额但不在此列出。',
      )
    }}
  </p>
  <PageTurner :pages="pages">
    <ExportButton
      :key="JSON.stringify(filters) + onlyToken"
      :pages="pages"
      :name="`transfers-${address.slice(0, 10)}`"
      :heads="HEADS"
      :rows-of="exportedRows" />
  </PageTurner>
</template>
