<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The payments that a search has found, and how far back it has looked.
import { shallowRef, watch } from 'vue';
import { RouterLink } from 'vue-router';
import { link } from '../api/node';
import { useAction } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import { count, cut, short, time, timeHeading, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { findPayments, type Payments } from './search';
import TransferCells from './TransferCells.vue';

const props = defineProps<{ first: Payments }>();
const found = shallowRef(props.first),
  action = useAction();

watch(
  () => props.first,
  first => {
    found.value = first;
  },
);

const searchOlder = (): Promise<void> =>
  action.run(async () => {
    const newer = found.value,
      older = await findPayments(newer.reference, newer.older);
    if (found.value === newer) found.value = { ...older, items: [...newer.items, ...older.items] };
  });
</script>

<template>
  <section class="panel" data-payments>
    <h2>{{ t('Payments with this reference', '带此附言的付款') }}</h2>
    <p v-if="found.items.length" class="note warning">
      {{
        t(
          'Anyone can use any reference, so check the token’s address and the payer.',
          '任何人都可使用任意附言，请核对代币地址和付款方。',
        )
      }}
    </p>
    <DataTable
      :label="t('Payments', '付款')"
      :count="found.items.length || undefined"
      :heads="[
        t('Transaction', '交易'),
        timeHeading(),
        t('Reference', '附言'),
        t('From', '发送方'),
        t('To', '接收方'),
        t('Amount', '数量'),
      ]">
      <tr v-for="({ hash, time_ms, reference, token, transfer }, i) in found.items" :key="i">
        <td>
          <RouterLink :to="link(`transaction/${hash}`)" class="mono">{{ short(hash) }}</RouterLink>
        </td>
        <td>{{ time(time_ms) }}</td>
        <td class="wraps">
          <bdi>{{ visible(cut(reference, 200)) }}</bdi>
        </td>
        <TransferCells
          v-if="transfer"
          :transfer="{ ...transfer, token, standard: 'ERC-20', amount: BigInt(transfer.amount) }" />
        <template v-else>
          <td>–</td>
          <td>–</td>
          <td>{{ t('See the transaction', '见交易详情') }} (<AddressLink :address="token" />)</td>
        </template>
      </tr>
    </DataTable>
    <template v-if="found.older">
      <p class="note warning" role="status">
        {{
          t(
            `This result may be incomplete: the blocks before #${count(found.first_block)} have not all been searched.`,
            `结果可能不完整：#${count(found.first_block)} 之前的区块尚未搜索完毕。`,
          )
        }}
      </p>
      <div>
        <NButton :disabled="action.isBusy" @click="searchOlder">{{
          t('Search older blocks', '搜索更早的区块')
        }}</NButton>
      </div>
    </template>
    <p v-else class="faint">{{ t('All blocks were searched.', '已搜索全部区块。') }}</p>
    <ErrorNote :error="action.error" />
  </section>
</template>
