<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// One sentence on what a transaction did.
import { computed } from 'vue';
import { builtInRejection } from '../abi/return-codes';
import type { Transaction } from '../api/types';
import type { Explanation } from '../calls/explain';
import AddressLink from '../components/AddressLink.vue';
import PathLink from '../components/PathLink.vue';
import { coinAmount, cut, visible } from '../text/format';
import { t } from '../text/language';
import PaymentPhrase from '../tokens/PaymentPhrase.vue';
import TokenAmount from '../tokens/TokenAmount.vue';
import type { Transfer } from '../tokens/transfers';

const props = defineProps<{
  tx: Transaction;
  made: Transfer[];
  requested: Transfer[];
  method?: string;
  inner?: Explanation['inner'];
  hasNoCode?: boolean;
  isRejected?: boolean;
}>();

// A contract can emit any event, so transfers describe the transaction only if the sender asked that token for them.
const payments = computed(() => {
  const { from, to, value, block, requested_payments: requested } = props.tx;
  if (value !== '0' || props.hasNoCode) return [];
  if (block === null || hasFailed.value) return props.requested;
  const payers = requested?.map(one => one.from) ?? (props.method === 'safeTransferFrom' ? [from] : []);
  const areRequested =
    props.made.length === payers.length && props.made.every((one, i) => one.token === to && one.from === payers[i]);
  return areRequested ? props.made : [];
});
const total = computed(() => ({
  ...payments.value[0],
  amount: payments.value.reduce((sum, one) => sum + one.amount, 0n),
}));
const hasFailed = computed(() => Boolean(props.tx.status || props.isRejected || builtInRejection(props.tx)));
const amount = computed(() => coinAmount(BigInt(props.tx.value)));
const level = computed(() => {
  if (props.tx.block === null) return 'warning';
  if (hasFailed.value) return 'error';
  return props.inner && (props.inner === 'succeeded' ? 'good' : 'warning');
});
const onlyDelegates = computed(
  () => props.tx.authorization_count > 0 && props.tx.input === '0x' && props.tx.value === '0',
);

function verb(base: string, past: string, chinese: string): string {
  if (props.tx.block === null) return t(`is waiting to ${base}`, `正在等待${chinese}`);
  return hasFailed.value ? t(`failed to ${base}`, `未能${chinese}`) : t(past, `${chinese}了`);
}

function verbOf({ from, to }: Transfer): string {
  if (!BigInt(from)) return verb('mint', 'minted', '铸造');
  return BigInt(to) ? verb('send', 'sent', '发送') : verb('burn', 'burned', '销毁');
}
</script>

<template>
  <p class="note" :class="level" data-summary>
    <AddressLink :address="tx.from" />{{ ' ' }}
    <template v-if="payments.length === 1">
      {{ verbOf(payments[0]) }} <PaymentPhrase :of="payments[0]" :sender="tx.from" />
    </template>
    <template v-else-if="payments.length">
      {{ verb('send', 'sent', '发送') }}
      {{ t(`${payments.length} payments, in total`, `${payments.length} 笔付款，合计`) }}
      <TokenAmount :of="total" />
    </template>
    <template v-else-if="tx.created">
      {{ t('deployed the contract', '部署了合约') }} <AddressLink :address="tx.created" />
    </template>
    <template v-else-if="!tx.to">{{ verb('deploy', 'deployed', '部署') }} {{ t('a contract', '合约') }}</template>
    <template v-else-if="onlyDelegates">
      {{ t('submitted the account delegations below', '提交了下列账户委托') }}
    </template>
    <template v-else-if="tx.input === '0x'">
      {{ verb('send', 'sent', '发送') }} <strong>{{ amount }}</strong> {{ t('to', '给') }}
      <AddressLink :address="tx.to" />
    </template>
    <template v-else-if="hasNoCode">
      {{ t('sent data and', '发送了数据和') }} <strong>{{ amount }}</strong> {{ t('to', '给') }}
      <AddressLink :address="tx.to" />{{ t(', which is not a contract', '，该地址不是合约') }}
    </template>
    <template v-else>
      {{ verb('call', 'called', '调用') }} <strong>{{ cut(visible(method ?? tx.input.slice(0, 10)), 60) }}</strong>{{
        t(' on ', '，目标为 ')
      }}<PathLink v-if="tx.path" :path="tx.path" /><AddressLink v-else :address="tx.to" />
      <template v-if="tx.value !== '0'">
        {{ t(' with ', '，附带 ') }}<strong>{{ amount }}</strong>
      </template> </template
    >{{ t('.', '。') }}
    <template v-if="tx.authorization_count && !onlyDelegates">{{
      t('The transaction also carries account delegations. ', '该交易还包含账户委托。')
    }}</template>
    <strong v-if="!hasFailed && inner === 'failed'">{{ t('An inner call failed.', '有内部调用失败。') }}</strong>
    <strong v-else-if="inner === 'no-code' && !hasNoCode">{{
      t('An inner call went to an address without code.', '有内部调用发往了没有代码的地址。')
    }}</strong>
  </p>
</template>
