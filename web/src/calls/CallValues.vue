<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The arguments of a decoded call, with a token amount in the token's own units.
import type { Decoded } from '../abi/coding';
import { UINT256_MAX } from '../abi/values';
import { useQuery } from '../api/query';
import GuessNote from '../components/GuessNote.vue';
import ValueList from '../components/ValueList.vue';
import AmountList from '../tokens/AmountList.vue';
import { takesAmount } from '../tokens/amounts';
import { unitOf } from '../tokens/metadata';

const props = defineProps<{ token: string; call: Decoded }>();
const amounts = useQuery(async () => {
  const { token, call } = props;
  if (!takesAmount(call.entry) || (await unitOf(token)).decimals === undefined) return [];
  return (call.raw as unknown[]).flat(2).filter((one): one is bigint => typeof one === 'bigint' && one !== UINT256_MAX);
}, [() => props.call]);
</script>

<template>
  <ValueList :values="call.values" />
  <AmountList :token="token" :amounts="amounts.value ?? []" />
  <GuessNote :entry="call.entry" />
</template>
