<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import { link, status } from '../api/node';
import { usePages } from '../api/query';
import type { BlockSummary } from '../api/types';
import AlertList from '../components/AlertList.vue';
import BlockList from '../components/BlockList.vue';
import CutOffNote from '../components/CutOffNote.vue';
import ErrorNote from '../components/ErrorNote.vue';
import MetricCharts from '../components/MetricCharts.vue';
import HealthSummary from '../overview/HealthSummary.vue';
import LatestTransactions from '../overview/LatestTransactions.vue';
import MemberMap from '../overview/MemberMap.vue';
import { count } from '../text/format';
import { t } from '../text/language';

const LATEST_COUNT = 8;
const ALERTS_MAX = 5;
const blocks = usePages<BlockSummary>('blocks', () => ({ count: LATEST_COUNT })).query;
const figures = computed(() => {
  const now = status.value!;
  return [
    [t('Block height', '块高'), count(now.number)],
    [t('Transactions', '交易总数'), count(now.transaction_count)],
    [t('TPS', '每秒交易数'), now.is_rate_measured ? count(now.rate, 1) : '–'],
    [t('Block latency', '出块耗时'), now.latency_ms === null ? '–' : `${count(now.latency_ms, 1)} ms`],
    [t('Pending', '待处理交易'), count(now.pending)],
  ];
});
</script>

<template>
  <div v-if="status" class="stack">
    <HealthSummary :status="status" />
    <AlertList :alerts="status.alerts.slice(0, ALERTS_MAX)" />
    <CutOffNote :shown="ALERTS_MAX" :total="status.alerts.length"
      ><RouterLink :to="link('alerts')">{{ t('See all alerts', '查看全部告警') }}</RouterLink></CutOffNote
    >
    <dl class="figures">
      <div v-for="[name, value] in figures" :key="name" class="panel">
        <dt>{{ name }}</dt>
        <dd>{{ value }}</dd>
      </div>
    </dl>
    <section class="panel">
      <div class="row spread">
        <h2>{{ t('Members', '成员') }}</h2>
        <span class="faint">
          {{ status.chain }} · {{ t('chain ID', '链 ID') }} {{ status.chain_id }} · {{ status.consensus.toUpperCase()
          }}{{ status.is_sm ? ' · SM' : '' }}
        </span>
      </div>
      <MemberMap :status="status" />
    </section>
    <MetricCharts :only="['rate', 'latency_ms', 'pending', 'disk_free_bytes']">
      <h2>{{ t('Activity', '运行趋势') }}</h2>
    </MetricCharts>
    <div class="columns even">
      <section class="panel">
        <div class="row spread">
          <h2>{{ t('Latest blocks', '最新区块') }}</h2>
          <RouterLink :to="link('blocks')">{{ t('View all', '查看全部') }}</RouterLink>
        </div>
        <BlockList :blocks="blocks.value?.items" is-brief />
        <ErrorNote :error="blocks.error" />
        <p v-if="status.number === 0" class="faint">
          {{ t('Blocks are produced when there are transactions.', '有交易时才会出块。') }}
          <RouterLink :to="link('workbench')">{{ t('Deploy your first contract', '部署第一个合约') }}</RouterLink>
        </p>
      </section>
      <section class="panel">
        <div class="row spread">
          <h2>{{ t('Latest transactions', '最新交易') }}</h2>
          <RouterLink :to="link('transactions')">{{ t('View all', '查看全部') }}</RouterLink>
        </div>
        <LatestTransactions :count="LATEST_COUNT" />
      </section>
    </div>
  </div>
</template>
