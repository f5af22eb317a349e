<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { usePages } from '../api/query';
import ExportButton from '../components/ExportButton.vue';
import PageTurner from '../components/PageTurner.vue';
import { t } from '../text/language';
import { BALANCE_HEADS, holdingRows, type Balance } from './balances';
import CheckedBalance from './CheckedBalance.vue';

const props = defineProps<{ owner: string; hidesIfEmpty?: boolean }>();
const pages = usePages<Balance>('holdings', () => ({ address: props.owner, count: 10 }));
</script>

<template>
  <section
    v-if="!hidesIfEmpty || pages.query.value?.items.length || pages.trail.value.length"
    class="panel"
    data-balances>
    <h2>{{ t('Token holdings', '持有的代币') }}</h2>
    <p v-for="one in pages.query.value?.items" :key="`${one.token} ${one.standard} ${one.id}`" class="wraps">
      <CheckedBalance :balance="one" :block="pages.query.value!.last_block!" />{{ ' '
      }}<span v-if="one.id === null && one.standard !== 'ERC-20'" class="faint">{{ t('in total', '合计') }}</span>
    </p>
    <p v-if="pages.query.value?.items.length === 0 && !pages.query.value.older" class="faint">
      {{ t('No tokens found.', '暂无代币。') }}
    </p>
    <PageTurner :pages="pages" is-ranked>
      <ExportButton
        :pages="pages"
        :name="`holdings-${owner.slice(0, 10)}`"
        :heads="BALANCE_HEADS"
        :rows-of="holdingRows" />
    </PageTurner>
  </section>
</template>
