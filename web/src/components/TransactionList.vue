<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { recipientOf } from '../abi/contracts';
import { methodName } from '../abi/history';
import type { Arguments } from '../api/client';
import { link } from '../api/node';
import { usePages, useQuery } from '../api/query';
import type { TransactionSummary } from '../api/types';
import { changeOf, signedCoins, type HistoryItem, type HistoryPage } from '../explorer/coins';
import { useFilters } from '../explorer/filters';
import ListFilters from '../explorer/ListFilters.vue';
import { coins, count, cut, isoTime, short, time, timeHeading, visible } from '../text/format';
import { t } from '../text/language';
import PaymentPhrase from '../tokens/PaymentPhrase.vue';
import { requestedTransfersOf, type Transfer } from '../tokens/transfers';
import AddressLink from './AddressLink.vue';
import DataTable from './DataTable.vue';
import ExportButton from './ExportButton.vue';
import PageTurner from './PageTurner.vue';
import PathLink from './PathLink.vue';
import TransactionTags from './TransactionTags.vue';

const props = defineProps<{ of?: Arguments }>();
const filters = useFilters();
const pages = usePages<HistoryItem>('transactions', () => ({ ...filters.value, ...props.of }));
const page = computed<HistoryPage | undefined>(() => pages.query.value);
const gaps = computed(() =>
  page.value?.coin_gaps?.map(([first, last]) => (first === last ? `#${first}` : `#${first}–#${last}`)).join(', '),
);

/** Returns the genesis balance, if there is one, on the last page of an unfiltered history. */
function openingOf({ older, genesis_balance: wei }: HistoryPage): string | undefined {
  const isFiltered = Object.values(filters.value).some(value => value !== undefined && value !== '');
  return older === null && wei !== '0' && !isFiltered ? wei : undefined;
}

async function methodOf(one: TransactionSummary): Promise<[string, string]> {
  return [one.hash, one.to && one.input !== '0x' ? await methodName(await recipientOf(one), one.input) : ''];
}
const methods = useQuery(async () => new Map(await Promise.all((pages.query.value?.items ?? []).map(methodOf))), [], {
  on: [() => pages.query.value],
});

async function paymentsOf(one: TransactionSummary): Promise<[string, Transfer[]]> {
  const hadNoEffect = one.status === 0 && one.event_count === 0;
  return [one.hash, hadNoEffect ? [] : await requestedTransfersOf(one)];
}
const payments = useQuery(async () => new Map(await Promise.all((page.value?.items ?? []).map(paymentsOf))), [], {
  on: [page],
});

const HEADS = ['hash', 'block', 'time', 'from', 'to', 'method', 'wei', 'status'];
const ACCOUNT_HEADS = ['received_wei', 'paid_wei', 'fee_wei'];
const heads = computed(() => (props.of?.address ? [...HEADS, ...ACCOUNT_HEADS] : HEADS));

/** Amounts that are not indexed stay empty. */
function amountCells({ coins: amounts }: HistoryItem): unknown[] {
  if (amounts === undefined) return [];
  return amounts ? [amounts.received, amounts.paid, amounts.fee].map(BigInt) : ['', '', ''];
}

/** The rows that follow the oldest transaction, so that the amounts add up to the balance or say why they do not. */
function closingRows(last: HistoryPage): unknown[][] {
  if (last.older !== null) return [];
  const wei = openingOf(last);
  const row = (block: unknown, method: string, amounts: unknown[]): unknown[] => [
    '',
    block,
    '',
    '',
    '',
    method,
    '',
    '',
    ...amounts,
  ];
  return [
    ...(wei ? [row(0, 'genesis', [BigInt(wei), 0, 0])] : []),
    ...(last.coin_gaps ?? []).map(([first, end]) => row(first, `not indexed up to block ${end}`, ['', '', ''])),
  ];
}

const rowsOf = async (one: HistoryItem): Promise<unknown[][]> => [
  [
    one.hash,
    one.block,
    isoTime(one.time_ms),
    one.from,
    one.to,
    (await methodOf(one))[1],
    BigInt(one.value),
    one.status,
    ...amountCells(one),
  ],
];
</script>

<template>
  <ListFilters v-if="of?.block === undefined" :has-direction="Boolean(of?.address)" has-status />
  <p v-if="gaps" class="note warning" data-coin-gaps>
    {{
      t(
        `Coin movements are not indexed for blocks ${cut(gaps, 500)}, so this history may not add up to the balance.`,
        `区块 ${cut(gaps, 500)} 的原生币流动尚未索引，因此历史记录之和可能与余额不符。`,
      )
    }}
  </p>
  <DataTable
    :label="t('Transactions', '交易')"
    :count="pages.query.value?.items.length"
    :empty="
      pages.query.value?.older
        ? t('No transactions in this block range. Try older blocks.', '当前区块范围内没有交易，请查看更早的区块。')
        : t('No transactions found.', '暂无交易。')
    "
    :heads="[
      t('Hash', '哈希'),
      t('Block', '区块'),
      timeHeading(),
      t('From', '发送方'),
      t('To', '接收方'),
      t('Method', '方法'),
      of?.address ? t('Balance change', '余额变动') : t('Coins', '原生币'),
    ]">
    <tr v-for="one in pages.query.value?.items" :key="one.hash">
      <td>
        <RouterLink class="mono" :to="link(`transaction/${one.hash}`)">{{ short(one.hash) }}</RouterLink>
        {{ ' ' }}<TransactionTags :tx="one" />
      </td>
      <td>
        <RouterLink :to="link(`block/${one.block}`)">#{{ count(one.block) }}</RouterLink>
      </td>
      <td>{{ time(one.time_ms) }}</td>
      <td><AddressLink :address="one.from" /></td>
      <td>
        <PathLink v-if="one.path" :path="one.path" />
        <AddressLink v-else-if="one.to ?? one.created" :address="(one.to ?? one.created)!" />
      </td>
      <td>
        <span class="tag">{{
          !one.to
            ? t('Contract creation', '创建合约')
            : one.input === '0x'
              ? t('Coin transfer', '原生币转账')
              : cut(visible(methods.value?.get(one.hash) ?? '…'), 32)
        }}</span>
        <p v-for="(payment, i) in payments.value?.get(one.hash)" :key="i" class="wraps" data-payment>
          <PaymentPhrase v-if="i === 0" :of="payment" :sender="one.from" is-brief />
          <span v-else class="faint">{{ t('and more', '及其他付款') }}</span>
        </p>
      </td>
      <td v-if="one.coins" data-change>
        {{ signedCoins(changeOf(one.coins)) }}
        <span v-if="one.coins.fee !== '0'" class="faint"
          >({{ t('including a fee of', '含手续费') }} {{ coins(one.coins.fee) }})</span
        >
      </td>
      <td v-else-if="one.coins === null">
        <span class="tag warning">{{ t('unknown', '未知') }}</span>
      </td>
      <td v-else>{{ coins(one.value) }}</td>
    </tr>
  </DataTable>
  <p v-if="page && openingOf(page)" class="faint" data-genesis>
    {{ t('Balance at genesis:', '创世余额：') }} {{ coins(openingOf(page)!) }}
  </p>
  <PageTurner :pages="pages">
    <ExportButton
      :key="JSON.stringify(filters)"
      :pages="pages"
      name="transactions"
      :heads="heads"
      :rows-of="rowsOf"
      :rows-after="closingRows" />
  </PageTurner>
</template>
