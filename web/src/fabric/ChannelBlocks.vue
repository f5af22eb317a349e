<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { watch } from 'vue';
import { RouterLink } from 'vue-router';
import { call } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { usePages } from '../api/query';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import PageTurner from '../components/PageTurner.vue';
import SameAs from '../components/SameAs.vue';
import { count, time, visible } from '../text/format';
import { t } from '../text/language';
import { blockLink } from './links';
import type { BlockSummary } from './types';

const props = defineProps<{ channel: string; blocks: number }>();
const METHOD = 'channel-blocks';
const given = () => ({ channel: props.channel, count: 10 });
const pages = usePages<BlockSummary>(METHOD, given, call);
watch(
  () => props.blocks,
  () => pages.trail.value.length || pages.query.reload(),
);
</script>

<template>
  <section class="panel">
    <h2>{{ t(`Blocks on ${visible(channel)}`, `${visible(channel)} 的区块`) }}</h2>
    <ErrorNote :error="pages.query.error" />
    <DataTable
      :label="t('Blocks', '区块')"
      :count="pages.query.value?.items.length"
      :heads="[
        t('Block', '区块'),
        t('Time of first transaction', '首笔交易时间'),
        t('Transactions', '交易数'),
        t('Invalid', '无效交易数'),
      ]">
      <tr v-for="one in pages.query.value?.items" :key="one.number" :data-block="one.number">
        <td>
          <RouterLink :to="blockLink(channel, one.number)">#{{ count(one.number) }}</RouterLink>
        </td>
        <td>{{ one.time_ms ? time(one.time_ms) : '–' }}</td>
        <td>
          {{ count(one.transactions) }}
          <span v-if="one.is_config" class="tag">{{ t('configuration', '通道配置') }}</span>
        </td>
        <td>
          <span :class="{ 'tag error': one.invalid }">{{ count(one.invalid) }}</span>
        </td>
      </tr>
    </DataTable>
    <PageTurner :pages="pages" />
    <SameAs :command="consoleCommand(METHOD, given())" :request="request(METHOD, given())" />
  </section>
</template>
