<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { checksummed, link, nameOf } from '../api/node';
import { useQuery } from '../api/query';
import { formatAmount } from '../text/amounts';
import { count, cut, visible } from '../text/format';
import { t } from '../text/language';
import { unitOf, type Unit } from './metadata';
import type { Holding } from './transfers';

const props = defineProps<{ of: Holding; isBrief?: boolean }>();
const unit = useQuery(
  async () => ({ token: props.of.token, ...(await unitOf(props.of.token).catch((): Unit => ({ symbol: '' }))) }),
  [() => props.of.token],
);
</script>

<template>
  <span v-if="unit.value?.token === of.token" data-amount>
    <strong v-if="of.id !== undefined">
      {{ of.standard === 'ERC-1155' ? `${count(of.amount)} × ` : '' }}#{{ of.id }}
    </strong>
    <strong v-else-if="of.standard !== 'ERC-20'">{{ count(of.amount) }}</strong>
    <strong v-else-if="unit.value.decimals === undefined">
      {{ count(of.amount) }} {{ t('base units', '最小单位') }}
    </strong>
    <strong v-else>{{ formatAmount(of.amount, { symbol: '', decimals: unit.value.decimals }) }}</strong>
    {{ ' ' }}<bdi class="tag">{{ cut(visible(unit.value.symbol), 16) || of.standard }}</bdi>
    <template v-if="!isBrief">
      (<RouterLink :to="link(`address/${of.token}`)" :title="checksummed(of.token)">
        <bdi>{{ cut(nameOf(of.token), 32) }}</bdi> </RouterLink
      >)</template
    >
  </span>
  <span v-else>…</span>
</template>
