<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { callGroup, link } from '../api/node';
import { useAction, useQuery, type Query } from '../api/query';
import type { Block } from '../api/types';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import { TokenState, type Hold } from '@hanse/wallet';
import { download } from '../text/files';
import { short, time, timeHeading, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { describeAmount, translated, type OpenWallet } from './session';

const PAYMENTS_SHOWN = 10;

const props = defineProps<OpenWallet & { lastHash: string; canSend: boolean }>();
const emit = defineEmits<{ cancel: [id: bigint] }>();
const disclosing = useAction();

function useTokenQuery<Value>(read: (state: TokenState) => Promise<Value>): Query<Value> {
  const readLatest = async (): Promise<Value> => read(await TokenState.latest(props.connection));
  return useQuery(() => translated(readLatest), [], { on: [() => props.lastHash], everyMs: 5_000 });
}

const holds = useTokenQuery(state => props.wallet.holds(state));
const payments = useTokenQuery(async state => {
  const latest = await state.latestPayments(PAYMENTS_SHOWN, props.wallet.account);
  return Promise.all(
    latest.map(async payment => ({
      ...props.wallet.tryDecrypt(payment),
      timeMs: (await callGroup<Block>('block', { number: Number(payment.block) })).time_ms,
    })),
  );
});
const oldestBlock = useTokenQuery(state => state.oldestBlock());

const canCancel = ({ settler, deadline }: Hold): boolean =>
  settler === props.wallet.account || Number(deadline) * 1000 < Date.now();

function formatDeadline({ deadline }: Hold): string {
  const ms = Number(deadline) * 1000;
  return Number.isNaN(new Date(ms).getTime()) ? t('never', '永不') : time(ms);
}

const saveReceipt = (transaction: string): Promise<void> =>
  disclosing.run(async () => {
    const receipt = await translated(() => props.wallet.receipt(transaction));
    download(`receipt-${transaction.slice(2, 10)}.json`, JSON.stringify(receipt));
  });
</script>

<template>
  <section v-if="holds.value?.length || holds.error" class="panel">
    <h2>{{ t('Holds', '待结算款项') }}</h2>
    <DataTable
      :label="t('Holds', '待结算款项')"
      :count="holds.value?.length"
      :heads="[
        'ID',
        t('From', '付款方'),
        t('To', '收款方'),
        t('Amount', '金额'),
        t('Settler', '结算方'),
        t('Deadline', '截止时间'),
        t('Reference', '附言'),
        '',
      ]">
      <tr v-for="hold in holds.value" :key="String(hold.id)">
        <td>{{ hold.id }}</td>
        <td><AddressLink :address="hold.from" /></td>
        <td><AddressLink :address="hold.to" /></td>
        <td>{{ describeAmount(hold.amount, token) }}</td>
        <td><AddressLink :address="hold.settler" /></td>
        <td>{{ formatDeadline(hold) }}</td>
        <td class="wraps">{{ visible(hold.reference) }}</td>
        <td>
          <NButton v-if="canCancel(hold)" size="small" :disabled="!canSend" @click="emit('cancel', hold.id)">
            {{ t('Return to sender', '退回付款方') }}
          </NButton>
        </td>
      </tr>
    </DataTable>
    <ErrorNote :error="holds.error" />
  </section>
  <section class="panel">
    <h2>{{ t('Latest payments', '最近的付款') }}</h2>
    <DataTable
      :label="t('Latest payments', '最近的付款')"
      :count="payments.value?.length"
      :heads="[
        t('Transaction', '交易'),
        timeHeading(),
        t('From', '付款方'),
        t('To', '收款方'),
        t('Amount', '金额'),
        t('Reference', '附言'),
        '',
      ]">
      <tr v-for="(payment, i) in payments.value" :key="i">
        <td>
          <RouterLink class="mono" :to="link(`transaction/${payment.transaction}`)">
            {{ short(payment.transaction) }}
          </RouterLink>
        </td>
        <td>{{ time(payment.timeMs) }}</td>
        <td><AddressLink :address="payment.from" /></td>
        <td><AddressLink :address="payment.to" /></td>
        <td>{{ describeAmount(payment.amount, token) }}</td>
        <td class="wraps">{{ visible(payment.reference) }}</td>
        <td>
          <NButton v-if="payment.from === wallet.account" size="small" @click="saveReceipt(payment.transaction)">
            {{ t('Download receipt', '下载付款凭证') }}
          </NButton>
        </td>
      </tr>
    </DataTable>
    <p v-if="(oldestBlock.value ?? 0) > 1 && (payments.value?.length ?? 0) < PAYMENTS_SHOWN" class="note warning">
      {{
        t(
          `The list may be incomplete, because this node has no blocks before ${oldestBlock.value}.`,
          `本节点没有区块 ${oldestBlock.value} 之前的数据，列表可能不完整。`,
        )
      }}
    </p>
    <p class="faint">
      {{ t('A receipt reveals one amount to anyone who has the file.', '持有付款凭证文件的任何人都能看到该笔金额。') }}
    </p>
    <ErrorNote :error="payments.error || disclosing.error" />
  </section>
</template>
