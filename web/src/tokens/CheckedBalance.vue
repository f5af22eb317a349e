<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// An indexed balance, with a warning if the contract reported another one at the same block.
import { useQuery } from '../api/query';
import { t } from '../text/language';
import { holdingOf, reportedBalance, type Balance } from './balances';
import TokenAmount from './TokenAmount.vue';

const props = defineProps<{ balance: Balance; block: number; isBrief?: boolean }>();
const reported = useQuery(async () => {
  const holding = holdingOf(props.balance),
    amount = await reportedBalance(props.balance, props.block);
  return amount === undefined || amount === holding.amount ? undefined : { ...holding, amount };
}, [() => JSON.stringify(props.balance)]);
</script>

<template>
  <TokenAmount :of="holdingOf(balance)" :is-brief="isBrief" />
  <span v-if="reported.value" class="bad">
    · {{ t('the contract reports', '合约返回的余额为') }} <TokenAmount :of="reported.value" is-brief
  /></span>
</template>
