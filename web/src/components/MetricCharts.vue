<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { callGroup } from '../api/node';
import { useQuery } from '../api/query';
import { bytes, count } from '../text/format';
import { t } from '../text/language';
import ErrorNote from './ErrorNote.vue';
import TimeChart from './TimeChart.vue';

type Sample = { at_s: number } & Record<string, number | null>;

/** `only` selects some of the metrics, and draws them smaller. */
const props = defineProps<{ only?: string[] }>();
const seconds = ref(3_600);
const ranges = computed(
  () =>
    [
      [900, t('15 minutes', '15 分钟')],
      [3_600, t('Hour', '1 小时')],
      [21_600, t('6 hours', '6 小时')],
      [86_400, t('Day', '1 天')],
      [2_592_000, t('Month', '1 个月')],
    ] as const,
);
const plain = (value: number): string => count(value, 2);

// A point without values stands where the node did not run, so that no line crosses that time.
const samples = useQuery(
  async () => {
    const { items, step_s: step } = await callGroup<{ items: Sample[]; step_s: number }>('samples', {
      seconds: seconds.value,
    });
    return items.flatMap((one, i): Sample[] =>
      i > 0 && one.at_s - items[i - 1].at_s > 3 * step ? [{ at_s: one.at_s - step }, one] : [one],
    );
  },
  [seconds],
  { everyMs: 10_000 },
);

const charts = computed(() =>
  (
    [
      ['rate', t('Transactions per second', '每秒交易数（TPS）'), plain],
      ['latency_ms', t('Block latency (ms)', '出块耗时（毫秒）'), plain],
      ['pending', t('Pending transactions', '待处理交易'), plain],
      ['peers', t('Other members connected', '已连接的其他节点'), plain],
      ['view_changes', t('View changes per minute', '每分钟视图切换次数'), plain],
      ['peer_bytes', t('Peer traffic per second', '每秒节点间流量'), bytes],
      ['cores', t('CPU usage (cores)', 'CPU 使用量（核）'), plain],
      ['memory_bytes', t('Memory usage', '内存使用量'), bytes],
      ['disk_free_bytes', t('Free disk space', '磁盘剩余空间'), bytes],
    ] as const
  )
    .filter(([name]) => props.only?.includes(name) ?? true)
    // A database in memory has no disk.
    .filter(([name]) => name !== 'disk_free_bytes' || samples.value!.some(one => typeof one[name] === 'number'))
    .map(([name, title, format]) => ({
      name,
      title,
      format,
      times: samples.value!.map(one => one.at_s),
      values: samples.value!.map(one => one[name] ?? null),
    })),
);
</script>

<template>
  <div class="stack">
    <div class="row spread">
      <slot />
      <div class="tabs" role="group" :aria-label="t('Time range', '时间范围')">
        <button v-for="[value, name] in ranges" :key="value" :aria-pressed="seconds === value" @click="seconds = value">
          {{ name }}
        </button>
      </div>
    </div>
    <ErrorNote :error="samples.error" />
    <p v-if="samples.value?.length === 0" class="empty">
      {{ t('No data yet. Metrics are sampled every 10 seconds.', '暂无数据，指标每 10 秒采样一次。') }}
    </p>
    <div v-else-if="samples.value" class="columns" :class="{ small: only }">
      <TimeChart
        v-for="{ name, ...chart } in charts"
        :key="name"
        v-bind="chart"
        :height="only ? 110 : 160"
        :shows-lowest="['peers', 'disk_free_bytes'].includes(name)"
        :seconds="seconds" />
    </div>
    <p v-if="!only && seconds > 3_600" class="faint">
      {{
        t(
          'Each point covers a longer period. Rates are averaged over it, which flattens short peaks, and connected members show its lowest number.',
          '每个点代表一段较长的时间。速率取该时段的平均值，短时峰值会被拉平；已连接节点数取该时段的最小值。',
        )
      }}
    </p>
  </div>
</template>

<style scoped>
.small {
  grid-template-columns: repeat(auto-fit, minmax(min(220px, 100%), 1fr));
  gap: 12px;
}
</style>
