<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import MetricCharts from '../components/MetricCharts.vue';
import { t } from '../text/language';
</script>

<template>
  <MetricCharts>
    <a href="metrics">{{ t('All metrics (Prometheus format)', '全部指标（Prometheus 格式）') }}</a>
  </MetricCharts>
</template>
