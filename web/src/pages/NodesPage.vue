<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { RouterLink } from 'vue-router';
import TaskLinks from '../administration/TaskLinks.vue';
import { taskLink } from '../administration/tasks';
import { call } from '../api/client';
import { command, folder, request } from '../api/equivalents';
import { callGroup, group, isCurrent, link, may, session, status } from '../api/node';
import { useQuery } from '../api/query';
import type { Network } from '../api/types';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import { currentOutlook, outlookOf } from '../governance/quorum';
import { count, time, visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';

interface Process {
  name: string;
  role: string;
  pid: number | null;
  build: string | null;
  ready: boolean;
  links: { up: boolean }[];
}

const network = useQuery(() => callGroup<Network>('network'), [], { everyMs: 5_000 });
const site = useQuery(
  async () => (session.value?.is_site ? (await call<{ processes: Process[] }>('site')).processes : undefined),
  [],
  { everyMs: 15_000 },
);
const outlook = computed(() => currentOutlook(status.value!));
const members = computed(() =>
  status.value!.members.map(one => ({
    ...one,
    without: outlookOf(status.value!.members, status.value!.quorum, one.id),
  })),
);
const daysLeft = (ms: number): number => Math.floor((ms - Date.now()) / 86_400_000);
</script>

<template>
  <div class="stack">
    <p class="note" :class="outlook.level" data-outlook>{{ t('Current status:', '当前状态：') }} {{ outlook.text }}</p>
    <section class="panel">
      <div class="row spread">
        <h2>{{ t('Members', '节点列表') }}</h2>
        <span class="faint">
          {{ status!.consensus.toUpperCase() }} · {{ t('epoch', '纪元') }} {{ status!.epoch }} · {{ t('view', '视图') }}
          {{ status!.view }} · {{ t('view changes since startup', '启动以来的视图切换次数') }}:
          {{ network.value ? (network.value.counters[`hanse_view_changes_total{group="${group}"}`] ?? 0) : '–' }}
        </span>
      </div>
      <DataTable
        :label="t('Members', '节点列表')"
        :count="members.length"
        :heads="[
          t('Node', '节点'),
          t('Role', '角色'),
          t('Weight', '权重'),
          t('Block height', '块高'),
          t('If this node fails', '该节点故障的影响'),
          t('Node ID', '节点 ID'),
          ...(may('admin') ? [''] : []),
        ]">
        <tr v-for="one in members" :key="one.id" :data-member="one.name">
          <td>
            {{ visible(one.name) }} <span v-if="one.is_self" class="tag">{{ word('own') }}</span>{{ ' '
            }}<span v-if="one.is_leader" class="tag good">{{ t('leader', '主节点') }}</span>
          </td>
          <td>{{ word(one.role) }}</td>
          <td>{{ one.weight }}</td>
          <td v-if="one.number === null">
            <span class="tag error">{{ t('not connected', '未连接') }}</span>
          </td>
          <td v-else>
            {{ count(one.number) }}
            <span v-if="status!.number - one.number > 1" class="tag warning"
              >−{{ count(status!.number - one.number) }}
            </span>
          </td>
          <td class="wraps">{{ one.number === null || !isCurrent ? '' : one.without.text }}</td>
          <td>
            <details>
              <summary class="mono">{{ one.id.slice(0, 16) }}</summary>
              <pre tabindex="0">{{ one.id }}</pre>
            </details>
          </td>
          <td v-if="may('admin')">
            <RouterLink v-if="one.role === 'observer'" :to="taskLink('node-promote', { node: one.id, group })">{{
              t('Promote', '设为共识节点')
            }}</RouterLink>
            <RouterLink v-else :to="taskLink('node-demote', { node: one.id, group })">{{
              t('Demote', '设为观察节点')
            }}</RouterLink>
            · <RouterLink :to="taskLink('node-remove', { node: one.id, group })">{{ t('Remove', '移除') }}</RouterLink>
          </td>
        </tr>
      </DataTable>
      <TaskLinks :tasks="['chain-start', 'node-add', 'node-suspend', 'doctor', 'backup']" />
      <p class="faint">
        {{ t('Manage members with', '管理节点请使用') }} <code>hanse node add|promote|demote|remove</code>
        <template v-if="status!.is_governed"
          >, <RouterLink :to="link('governance')">{{ t('or create a proposal', '或发起提案') }}</RouterLink>
        </template>
      </p>
      <SameAs :command="command('doctor', folder())" :request="request('status', { group })" />
    </section>
    <section v-if="session?.is_site" class="panel">
      <h2>{{ t('Site processes', '站点进程') }}</h2>
      <ErrorNote :error="site.error" />
      <DataTable
        :label="t('Processes', '进程')"
        :count="site.value?.length"
        :heads="[t('Process', '进程'), t('Status', '状态'), t('Links', '连接'), t('Build', '版本')]">
        <tr v-for="one in site.value" :key="one.name" :data-process="one.name">
          <td>{{ visible(one.name) }}</td>
          <td>
            <span class="tag" :class="one.ready ? 'good' : 'error'">{{
              one.ready ? t('ready', '就绪') : one.pid ? t('not ready', '未就绪') : word('stopped')
            }}</span>
          </td>
          <td>{{ one.links.filter(each => each.up).length }} / {{ one.links.length }}</td>
          <td class="mono">{{ one.build }}</td>
        </tr>
      </DataTable>
      <TaskLinks :tasks="['site-add-rpc', 'site-add-gateway', 'site-restart', 'site-remove']" />
    </section>
    <section class="panel">
      <h2>{{ t('Certificates', '证书') }}</h2>
      <ErrorNote :error="network.error" />
      <DataTable
        :label="t('Certificates', '证书')"
        :count="network.value?.certificates.length"
        :heads="[t('Name', '名称'), t('Type', '类型'), t('Expires', '有效期至'), t('File', '文件')]"
        :empty="t('No certificates. A single-node development chain does not need any.', '单节点开发链不需要证书。')">
        <tr v-for="(one, i) in network.value?.certificates" :key="i">
          <td>{{ visible(one.name) }}</td>
          <td>{{ word(one.kind) }}</td>
          <td>
            {{ time(one.until_ms) }}
            <span
              class="tag"
              :class="
                one.is_revoked || daysLeft(one.until_ms) < 0
                  ? 'error'
                  : daysLeft(one.until_ms) < 30
                    ? 'warning'
                    : 'good'
              ">
              {{ one.is_revoked ? t('revoked', '已吊销') : `${count(daysLeft(one.until_ms))} ${t('days', '天')}` }}
            </span>
          </td>
          <td class="mono wraps">{{ visible(one.file) }}</td>
        </tr>
      </DataTable>
      <TaskLinks :tasks="['certificate-renew', 'certificate-revoke', 'certificate-trust']" />
    </section>
  </div>
</template>
