<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import AddressLink from '../components/AddressLink.vue';
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import TokenAmount from './TokenAmount.vue';
import type { Transfer } from './transfers';

defineProps<{ transfer: Transfer }>();
</script>

<template>
  <td>
    <AddressLink v-if="BigInt(transfer.from)" :address="transfer.from" />
    <span v-else class="tag good">{{ t('minted', '铸造') }}</span>
  </td>
  <td>
    <AddressLink v-if="BigInt(transfer.to)" :address="transfer.to" />
    <span v-else class="tag warning">{{ t('burned', '销毁') }}</span>
  </td>
  <td><TokenAmount :of="transfer" /></td>
  <td class="wraps">
    <bdi>{{ visible(cut(transfer.reference ?? '', 200)) }}</bdi>
  </td>
</template>
