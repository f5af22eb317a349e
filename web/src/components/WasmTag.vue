<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import type { ContractKind } from '../api/types';

defineProps<{ kind?: ContractKind | null }>();
</script>

<template>
  <span v-if="kind && kind !== 'evm'" class="tag" :data-kind="kind"
    >WASM · {{ kind === 'stylus' ? 'Stylus' : 'Liquid' }}
  </span>
</template>
