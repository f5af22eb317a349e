<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { recipientOf } from '../abi/contracts';
import { methodName } from '../abi/history';
import type { Arguments } from '../api/client';
import { link } from '../api/node';
import { usePages, useQuery } from '../api/query';
import type { TransactionSummary } from '../api/types';
import { useFilters } from '../explorer/filters';
import ListFilters from '../explorer/ListFilters.vue';
import { coins, count, cut, short, time, timeHeading, visible } from '../text/format';
import { t } from '../text/language';
import AddressLink from './AddressLink.vue';
import DataTable from './DataTable.vue';
import ExportButton from './ExportButton.vue';
import PageTurner from './PageTurner.vue';
import PathLink from './PathLink.vue';
import TransactionTags from './TransactionTags.vue';

const props = defineProps<{ of?: Arguments }>();
const filters = useFilters();
const pages = usePages<TransactionSummary>('transactions', () => ({ ...filters.value, ...props.of }));

async function methodOf(one: TransactionSummary): Promise<[string, string]> {
  return [one.hash, one.to && one.input !== '0x' ? await methodName(await recipientOf(one), one.input) : ''];
}
const methods = useQuery(
  async () => new Map(await Promise.all((pages.query.value?.items ?? []).map(methodOf))),
  [() => pages.query.value],
);

const HEADS = ['hash', 'block', 'time', 'from', 'to', 'method', 'wei', 'status'];
const rowsOf = async (one: TransactionSummary): Promise<unknown[][]> => [
  [
    one.hash,
    one.block,
    new Date(one.time_ms).toISOString(),
    one.from,
    one.to,
    (await methodOf(one))[1],
    one.value,
    one.status,
  ],
];
</script>

<template>
  <ListFilters v-if="of?.block === undefined" :has-direction="Boolean(of?.address)" has-status />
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
      t('Coins', '原生币'),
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
      </td>
      <td>{{ coins(one.value) }}</td>
    </tr>
  </DataTable>
  <PageTurner :pages="pages">
    <ExportButton :key="JSON.stringify(filters)" :pages="pages" name="transactions" :heads="HEADS" :rows-of="rowsOf" />
  </PageTurner>
</template>
