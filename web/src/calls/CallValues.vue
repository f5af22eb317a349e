<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The arguments of a decoded call, with a token amount in the token's own units.
import type { Decoded } from '../abi/coding';
import { UINT256_MAX } from '../abi/values';
import { useQuery } from '../api/query';
import GuessNote from '../components/GuessNote.vue';
import ValueList from '../components/ValueList.vue';
import { takesAmount } from '../tokens/amounts';
import { unitOf } from '../tokens/metadata';
import TokenAmount from '../tokens/TokenAmount.vue';

const props = defineProps<{ token: string; call: Decoded }>();
const amount = useQuery(async () => {
  const { token, call } = props,
    last = call.raw.at(-1) as bigint;
  const isAmount = takesAmount(call.entry) && last !== UINT256_MAX && (await unitOf(token)).decimals !== undefined;
  return isAmount ? { token, standard: 'ERC-20' as const, amount: last } : undefined;
}, [() => props.call]);
</script>

<template>
  <ValueList :values="call.values" />
  <p v-if="amount.value" class="wraps">= <TokenAmount :of="amount.value" /></p>
  <GuessNote :entry="call.entry" />
</template>
