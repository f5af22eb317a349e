<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { useQuery } from '../api/query';
import ErrorNote from '../components/ErrorNote.vue';
import { count, time, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import PlanFindings from './PlanFindings.vue';
import { call } from './session';
import TopologyPicture from './TopologyPicture.vue';
import type { Observed } from './types';

// Each refresh logs in to every host.
const REFRESH_MS = 10_000;

const isLive = ref(true);
const query = useQuery(async () => ({ ...(await call<Observed>('status')), at: Date.now() }), [], {
  everyMs: () => (isLive.value ? REFRESH_MS : 0),
});
const latest = computed(() => query.value);

const figures = computed(() => {
  if (!latest.value) return [];
  const { status, topology } = latest.value;
  const processes = status.processes.filter(process => process.state !== 'removed');
  const links = topology.links.filter(link => link.state !== 'unknown');
  return [
    [
      t('Processes ready', '就绪进程'),
      `${processes.filter(process => process.state === 'ready').length} / ${processes.length}`,
    ],
    [t('Links up', '正常连接'), `${links.filter(link => link.state === 'up').length} / ${links.length}`],
    ...status.groups.flatMap(group => [
      [t(`Sealers of ${group.id}`, `${group.id} 在线共识节点`), `${group.available_sealers} / ${group.sealers}`],
      [t(`Block of ${group.id}`, `${group.id} 块高`), count(group.block)],
    ]),
  ];
});
const downLinks = computed(() => latest.value?.topology.links.filter(link => link.state === 'down') ?? []);
const proposals = computed(
  () =>
    latest.value?.status.groups.flatMap(group => group.open_proposals.map(one => ({ ...one, group: group.id }))) ?? [],
);
</script>

<template>
  <div class="stack">
    <ErrorNote :error="query.error" />
    <p v-if="!latest && !query.error" class="faint" role="status">
      {{ t('Connecting to the hosts…', '正在连接主机…') }}
    </p>
    <template v-if="latest">
      <dl class="figures">
        <div v-for="[label, value] in figures" :key="label" class="panel">
          <dt>{{ label }}</dt>
          <dd>{{ value }}</dd>
        </div>
      </dl>
      <section class="panel">
        <div class="row spread">
          <h2>{{ visible(latest.status.organisation) }}</h2>
          <div class="row">
            <span class="faint">{{ time(latest.at) }}</span>
            <label><input v-model="isLive" type="checkbox" /> {{ t('Live', '自动刷新') }}</label>
            <NButton :loading="query.isBusy" @click="query.reload">{{ t('Refresh', '刷新') }}</NButton>
          </div>
        </div>
        <TopologyPicture :observed="latest" />
      </section>
      <div v-if="downLinks.length" class="note error">
        <strong>{{ t('Links that are down', '已断开的连接') }}</strong>
        <p>{{ visible(downLinks.map(link => `${link.from} – ${link.to}`).join(', ')) }}</p>
      </div>
      <PlanFindings :plan="latest.status.plan" problems-only />
      <p v-for="one in proposals" :key="`${one.group} ${one.id}`" class="note">
        <strong>{{ t('Open proposal', '待表决提案') }}</strong> {{ visible(one.text) }}
        <code>hanse deploy vote {{ one.id }} --group {{ one.group }}</code>
      </p>
    </template>
  </div>
</template>
