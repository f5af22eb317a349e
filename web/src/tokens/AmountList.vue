<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// The integers of a call, in the token's own units.
import TokenAmount from './TokenAmount.vue';

defineProps<{ token: string; amounts: bigint[] }>();
const AMOUNTS_MAX = 256; // The library's largest batch.
</script>

<template>
  <p v-if="amounts.length" class="wraps">
    =
    <template v-for="(amount, i) in amounts.slice(0, AMOUNTS_MAX)" :key="i">
      <TokenAmount :of="{ token, standard: 'ERC-20', amount }" :is-brief="i < amounts.length - 1" />{{
        i < amounts.length - 1 ? '; ' : ''
      }}
    </template>
    {{ amounts.length > AMOUNTS_MAX ? '…' : '' }}
  </p>
</template>
