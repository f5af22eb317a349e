<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { usePages } from '../api/query';
import type { BlockSummary } from '../api/types';
import BlockList from '../components/BlockList.vue';
import PageTurner from '../components/PageTurner.vue';

const pages = usePages<BlockSummary>('blocks', () => ({}));
</script>

<template>
  <section class="panel">
    <BlockList :blocks="pages.query.value?.items" />
    <PageTurner :pages="pages" />
  </section>
</template>
