<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The payments that a search has found, and how far back it has looked.
import { computed, onScopeDispose, shallowRef, watch } from 'vue';
import { RouterLink } from 'vue-router';
import { link } from '../api/node';
import { useAction } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import { coinAmount, count, cut, short, time, timeHeading, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { paymentsIn, SOURCES, withOlderPayments, type Payments, type Source } from './search';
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

const payments = computed(() => paymentsIn(found.value));
const unfinished = computed(() => SOURCES.filter(source => found.value[source].older));
let isShown = true;
onScopeDispose(() => {
  isShown = false;
});

/** Continues until it finds another payment or reaches the first block. */
const searchOlder = (source: Source): Promise<void> =>
  action.run(async () => {
    const { first } = props,
      known = found.value[source].items.length;
    while (isShown && found.value[source].older && found.value[source].items.length === known) {
      const more = await withOlderPayments(found.value, source);
      if (props.first !== first) return;
      found.value = more;
    }
  });

function describeGap(source: Source): string {
  const block = count(found.value[source].first_block);
  return source === 'events'
    ? t(
        `This result may be incomplete: the blocks before #${block} have not all been searched.`,
        `结果可能不完整：#${block} 之前的区块尚未搜索完毕。`,
      )
    : t(
        `Failed payments and payment IDs may be missing: the blocks before #${block} have not all been searched for them.`,
        `可能遗漏失败的付款和付款 ID：#${block} 之前的区块尚未就此搜索完毕。`,
      );
}
</script>

<template>
  <section class="panel" data-payments>
    <h2>{{ t('Payments with this reference or ID', '带此附言或 ID 的付款') }}</h2>
    <p v-if="payments.length" class="note warning">
      {{
        t(
          'Anyone can use any reference or ID, so check the token’s address and the payer.',
          '任何人都可使用任意附言或 ID，请核对代币地址和付款方。',
        )
      }}
    </p>
    <DataTable
      :label="t('Payments', '付款')"
      :count="payments.length || undefined"
      :heads="[
        t('Transaction', '交易'),
        timeHeading(),
        t('From', '发送方'),
        t('To', '接收方'),
        t('Amount', '数量'),
        t('Reference', '附言'),
      ]">
      <tr v-for="({ hash, time_ms, status, reference, token, transfer }, i) in payments" :key="i">
        <td>
          <RouterLink :to="{ path: link(`transaction/${hash}`), query: { reference } }" class="mono">{{
            short(hash)
          }}</RouterLink>
          {{ ' ' }}<span v-if="status" class="tag error">{{ t('failed', '失败') }}</span>
        </td>
        <td>{{ time(time_ms) }}</td>
        <TransferCells
          v-if="transfer && token"
          :transfer="{ ...transfer, token, reference, standard: 'ERC-20', amount: BigInt(transfer.amount) }" />
        <template v-else>
          <td><AddressLink v-if="transfer" :address="transfer.from" /></td>
          <td><AddressLink v-if="transfer" :address="transfer.to" /></td>
          <td v-if="transfer">{{ coinAmount(BigInt(transfer.amount)) }}</td>
          <td v-else>{{ t('See the transaction', '见交易详情') }} <AddressLink v-if="token" :address="token" /></td>
          <td class="wraps">
            <bdi>{{ visible(cut(reference, 200)) }}</bdi>
          </td>
        </template>
      </tr>
    </DataTable>
    <div v-for="source in unfinished" :key="source" class="row">
      <p class="note warning" role="status">{{ describeGap(source) }}</p>
      <NButton :disabled="action.isBusy" @click="searchOlder(source)">{{
        t('Search older blocks', '搜索更早的区块')
      }}</NButton>
    </div>
    <p v-if="!unfinished.length" class="faint">{{ t('All blocks were searched.', '已搜索全部区块。') }}</p>
    <ErrorNote :error="action.error" />
  </section>
</template>
