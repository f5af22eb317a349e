<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { call } from '../api/client';
import { may } from '../api/node';
import { useQuery } from '../api/query';
import ApiButton from '../components/ApiButton.vue';
import ApiForm from '../components/ApiForm.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import { count, visible } from '../text/format';
import { introduced, t } from '../text/language';
import { word } from '../text/words';

type Exporter = Record<'name' | 'url' | 'phase', string> &
  Record<'source' | 'sink' | 'error', string | null> &
  Record<'exported_block' | 'lag_blocks' | 'lag_seconds', number | null>;

const PHASES = new Map(
  Object.entries({
    starting: '启动中',
    backfilling: '导出历史数据',
    indexing: '创建索引',
    following: '实时同步',
    waiting: '等待中',
    retrying: '重试中',
    stopped: '已停止',
    failed: '失败',
    unreachable: '无法连接',
  }),
);
const exporters = useQuery(() => call<Exporter[]>('exporters'), [], { everyMs: 5_000 });
const heads = computed(() => [
  t('Name', '名称'),
  t('Phase', '阶段'),
  t('Exported block', '已导出区块'),
  t('Lag (blocks)', '落后区块数'),
  t('Lag (seconds)', '延迟（秒）'),
  t('Details', '详情'),
  '',
]);
const fields = computed(() => [
  { name: 'name', label: t('Exporter name', '导出服务名称') },
  { name: 'url', label: t('Monitoring URL', '监控地址'), hint: 'http://HOST:PORT' },
]);
</script>

<template>
  <section class="panel">
    <p class="faint">
      {{
        t(
          'An exporter (hanse export) appears here once an administrator registers its monitoring URL.',
          '管理员登记监控地址后，导出服务（hanse export）将显示在此处。',
        )
      }}
    </p>
    <ErrorNote :error="exporters.error" />
    <DataTable
      :label="t('Exporters', '导出服务')"
      :count="exporters.value?.length"
      :heads="heads"
      :empty="t('No exporters registered.', '尚未登记导出服务。')">
      <tr v-for="one in exporters.value" :key="one.name">
        <td>
          {{ visible(one.name) }}
          <div class="faint">{{ visible(one.url) }}</div>
        </td>
        <td>
          <span class="tag" :class="{ error: one.error }">{{
            visible(t(one.phase, PHASES.get(one.phase) ?? one.phase))
          }}</span>
        </td>
        <td>{{ count(one.exported_block) }}</td>
        <td>{{ count(one.lag_blocks) }}</td>
        <td>{{ count(one.lag_seconds, 1) }}</td>
        <td class="wraps">
          <div v-if="one.sink">{{ visible(`${one.source} → ${one.sink}`) }}</div>
          <div v-if="one.error" class="bad">{{ introduced('导出服务异常或无法访问。', visible(one.error)) }}</div>
        </td>
        <td>
          <ApiButton
            v-if="may('admin')"
            method="remove-exporter"
            :given="{ name: one.name }"
            :button="word('remove')"
            :subject="one.name"
            @done="exporters.reload" />
        </td>
      </tr>
    </DataTable>
    <ApiForm
      v-if="may('admin')"
      method="save-exporter"
      :fields="fields"
      :button="t('Register exporter', '登记导出服务')"
      @done="exporters.reload" />
  </section>
</template>
