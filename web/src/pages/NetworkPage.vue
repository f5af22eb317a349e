<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { consoleCommand, request } from '../api/equivalents';
import { callGroup, group, session, status } from '../api/node';
import { useQuery } from '../api/query';
import type { Network } from '../api/types';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import { bytes, count, short, visible } from '../text/format';
import { t } from '../text/language';

const network = useQuery(() => callGroup<Network>('network'), [], { everyMs: 3_000 });
// The node lists its own gateway too.
const peers = computed(() => {
  const self = status.value?.members.find(one => one.is_self)?.id;
  return network.value?.neighbours.filter(one => !one.nodes.some(node => node.id === self)) ?? [];
});
// The node omits counters that are zero. In a site, the gateway services count, and the node has no figures.
const isCounted = computed(
  () =>
    !session.value?.is_site ||
    Object.keys(network.value?.counters ?? {}).some(name => name.startsWith('hanse_gateway_')),
);
const traffic = (direction: string): string =>
  isCounted.value ? bytes(network.value?.counters[`hanse_gateway_bytes_total{direction="${direction}"}`] ?? 0) : '–';
const troubles = computed(() =>
  Object.entries(network.value?.counters ?? {}).flatMap(([series, times]) => {
    const [, what, reason] = /^hanse_gateway_(refused|drops)_total\{reason="(.*)"\}$/.exec(series) ?? [];
    return what
      ? [
          {
            series,
            times,
            reason,
            what: what === 'refused' ? t('connections rejected', '拒绝的连接') : t('messages dropped', '丢弃的消息'),
          },
        ]
      : [];
  }),
);
</script>

<template>
  <div class="stack">
    <ErrorNote :error="network.error" />
    <template v-if="network.value">
      <section class="panel">
        <div class="row spread">
          <h2>{{ t('Peer connections', '节点连接') }}</h2>
          <span class="faint">
            {{ t('received', '接收') }} {{ traffic('in') }} · {{ t('sent', '发送') }} {{ traffic('out') }}
          </span>
        </div>
        <DataTable
          :label="t('Peer connections', '节点连接')"
          :count="peers.length"
          :heads="[t('Nodes', '节点'), t('Address', '地址'), t('Certificate', '证书指纹')]"
          :empty="t('No peers connected.', '暂无节点连接。')">
          <tr v-for="one in peers" :key="one.certificate + one.address">
            <td class="row">
              <span v-for="node in one.nodes" :key="node.group" class="tag">
                {{ visible(node.name) }} · {{ node.group }}
              </span>
            </td>
            <td class="mono">{{ visible(one.address) }}</td>
            <td class="mono">{{ short(one.certificate) }}</td>
          </tr>
        </DataTable>
        <SameAs :command="consoleCommand('network', { group })" :request="request('network', { group })" />
      </section>
      <div class="columns">
        <section class="panel">
          <h2>{{ t('P2P configuration (config.ini)', 'P2P 配置（config.ini）') }}</h2>
          <dl class="facts">
            <dt>{{ t('Peers', '对端地址') }}</dt>
            <dd class="mono">{{ visible(network.value.peers.join(', ')) || '–' }}</dd>
            <dt>{{ t('Allowlist', '白名单') }}</dt>
            <dd>
              {{
                network.value.allow.map(short).join(', ') ||
                t('any node with a valid certificate for this chain', '持有本链有效证书的所有节点')
              }}
            </dd>
            <dt>{{ t('Denylist', '黑名单') }}</dt>
            <dd>{{ network.value.deny.map(short).join(', ') || '–' }}</dd>
          </dl>
        </section>
        <section class="panel">
          <h2>{{ t('Rejections and drops since startup', '启动以来的拒绝与丢弃统计') }}</h2>
          <DataTable
            :label="t('Rejections and drops', '拒绝与丢弃')"
            :count="troubles.length"
            :heads="[t('Event', '事件'), t('Reason', '原因'), t('Count', '次数')]"
            :empty="
              isCounted
                ? t('No rejected connections or dropped messages.', '没有被拒绝的连接或被丢弃的消息。')
                : t('The gateway services count these. See their metrics.', '此项由网关服务统计，请查看其监控指标。')
            ">
            <tr v-for="one in troubles" :key="one.series">
              <td>{{ one.what }}</td>
              <td class="mono">{{ one.reason }}</td>
              <td>{{ count(one.times) }}</td>
            </tr>
          </DataTable>
        </section>
      </div>
    </template>
  </div>
</template>
