<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// An indexed balance, with a warning if the contract reported another one at the same block.
import { useQuery } from '../api/query';
import { t } from '../text/language';
import { holdingOf, type Balance } from './balances';
import { readOptionalAt } from './metadata';
import TokenAmount from './TokenAmount.vue';

const props = defineProps<{ balance: Balance; block: number; isBrief?: boolean }>();
const reported = useQuery(async () => {
  const { balance, block } = props, holding = holdingOf(balance), hasId = balance.id !== null;
  if (hasId !== (balance.standard === 'ERC-1155')) return undefined;
  const amount = await readOptionalAt<bigint>(`0x${block.toString(16)}`, balance.token, `balanceOf(address${hasId ? ', uint256' : ''}) returns (uint256)`, hasId ? [balance.holder, holding.id] : [balance.holder]);
  return amount === undefined || amount === holding.amount ? undefined : { ...holding, amount };
}, [() => JSON.stringify(props.balance)]);
</script>

<template>
  <TokenAmount :of="holdingOf(balance)" :is-brief="isBrief" />
  <span v-if="reported.value" class="bad"> · {{ t('the contract reports', '合约返回的余额为') }} <TokenAmount :of="reported.value" is-brief /></span>
</template>
