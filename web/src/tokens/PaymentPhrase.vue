<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// Shows a payment's amount, parties and reference, as the words after "sent".
import AddressLink from '../components/AddressLink.vue';
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import TokenAmount from './TokenAmount.vue';
import type { Transfer } from './transfers';

defineProps<{ of: Transfer; sender: string; isBrief?: boolean }>();
</script>

<template>
  <TokenAmount :of="of" :is-brief="isBrief" />
  <template v-if="of.from !== sender && BigInt(of.from)"
    >{{ t(' from ', '，来自 ') }}<AddressLink :address="of.from"
  /></template>
  <template v-if="BigInt(of.to)">{{ t(' to ', ' 给 ') }}<AddressLink :address="of.to" /></template>
  <template v-if="of.reference"
    >{{ t(', with the reference “', '，附言为“') }}<bdi>{{ visible(cut(of.reference, 200)) }}</bdi
    >”</template
  >
</template>
