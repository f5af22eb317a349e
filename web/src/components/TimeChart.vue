<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { computed, onBeforeUnmount, onMounted, ref, watch } from 'vue';
import { time } from '../text/format';
import { isChinese, t } from '../text/language';
import { isDark } from '../theme';

const props = defineProps<{
  title: string;
  times: number[];
  values: (number | null)[];
  format: (value: number) => string;
  height: number;
  seconds: number;
  showsLowest: boolean;
}>();
const box = ref<HTMLElement>(),
  hovered = ref<number | null>();
const resized = new ResizeObserver(() => plot?.setSize({ width: box.value!.clientWidth, height: props.height }));
let plot: uPlot | undefined;

const known = computed(() => props.values.filter(value => value !== null));
const extreme = (): string =>
  props.showsLowest
    ? `${t('lowest', '最低')} ${props.format(Math.min(...known.value))}`
    : `${t('peak', '峰值')} ${props.format(Math.max(...known.value))}`;
const summary = computed(() =>
  known.value.length ? `${props.format(known.value.at(-1)!)} · ${extreme()}` : t('no data yet', '暂无数据'),
);
const pointed = computed(() => {
  const i = hovered.value ?? -1,
    value = props.values[i] ?? null;
  return value === null ? '' : `${props.format(value)} · ${time(1000 * props.times[i]).slice(5)}`;
});

// A young node's few samples are spread over the chart.
function timeRange(): [number, number] {
  const last = props.times.at(-1) ?? 0;
  return [Math.min(props.times[0] ?? 0, last - props.seconds / 30), last];
}

function draw(): void {
  const colour = (name: string): string => getComputedStyle(document.documentElement).getPropertyValue(name);
  const axis = { stroke: colour('--faint'), grid: { stroke: colour('--line'), width: 1 }, ticks: { show: false } };
  plot?.destroy();
  plot = new uPlot(
    {
      width: box.value!.clientWidth,
      height: props.height,
      legend: { show: false },
      cursor: { y: false, drag: { x: false } },
      hooks: {
        setCursor: [
          ({ cursor }) => {
            hovered.value = cursor.idx;
          },
        ],
      },
      scales: { x: { range: timeRange }, y: { range: (_, __, most) => [0, 1.1 * most || 1] } },
      axes: [
        {
          ...axis,
          size: 28,
          space: 60,
          values: (_, all, __, ___, step) =>
            all.map(at => time(1000 * at).slice(...(step >= 86_400 ? [5, 10] : [11, step < 60 ? 19 : 16]))),
        },
        { ...axis, size: 64, values: (_, all) => all.map(props.format) },
      ],
      series: [{}, { stroke: colour('--link'), fill: `${colour('--link')}22`, width: 2 }],
    },
    [props.times, props.values],
    box.value,
  );
}

watch([isDark, isChinese], draw, { flush: 'post' });
watch(
  () => props.values,
  () => plot?.setData([props.times, props.values]),
);
onMounted(() => {
  draw();
  resized.observe(box.value!);
});
onBeforeUnmount(() => {
  resized.disconnect();
  plot?.destroy();
});
</script>

<template>
  <section class="panel">
    <div>
      <h2>{{ title }}</h2>
      <p class="faint">{{ pointed || summary }}</p>
    </div>
    <div ref="box" class="chart" role="img" :aria-label="`${title}: ${summary}`" />
  </section>
</template>

<style scoped>
.panel {
  gap: 2px;
  padding: 12px 12px 4px 16px;
}
h2 {
  font-size: 13px;
}
.chart {
  overflow: hidden;
}
</style>
