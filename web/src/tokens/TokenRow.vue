<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import { link } from '../api/node';
import { useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import { count, cut, visible } from '../text/format';
import { t } from '../text/language';
import type { TokenTotals } from './balances';
import { tokenNameOf } from './metadata';
import TokenAmount from './TokenAmount.vue';

const props = defineProps<{ token: TokenTotals }>();
const name = useQuery(() => tokenNameOf(props.token.address));
</script>

<template>
  <tr>
    <td>
      <RouterLink :to="link(`address/${token.address}?tab=holders`)">
        <bdi>{{ visible(cut(name.value ?? '…', 40)) || t('Unnamed', '未命名') }}</bdi>
      </RouterLink>
    </td>
    <td>
      <span class="tag">{{ token.standard }}</span>
    </td>
    <td><AddressLink :address="token.address" /></td>
    <td class="wraps">
      <span v-if="token.unexplained || token.supply === null" class="tag warning">{{
        t('events do not add up', '事件无法对平')
      }}</span>
      <TokenAmount
        v-else
        :of="{ token: token.address, standard: token.standard, amount: BigInt(token.supply) }"
        is-brief />
    </td>
    <td>{{ count(token.holders) }}</td>
    <td>{{ count(token.transfers) }}</td>
  </tr>
</template>
