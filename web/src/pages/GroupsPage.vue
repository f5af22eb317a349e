<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { RouterLink } from 'vue-router';
import TaskForm from '../administration/TaskForm.vue';
import TaskLinks from '../administration/TaskLinks.vue';
import { useTasks } from '../administration/tasks';
import { call } from '../api/client';
import { command, folder, request } from '../api/equivalents';
import { link, may, readSession, session } from '../api/node';
import { useQuery } from '../api/query';
import ApiButton from '../components/ApiButton.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import { visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';

interface Group {
  group: string;
  status: string;
  suite: string;
  consensus?: string;
  digest?: string;
  note?: string;
}
interface Listed {
  groups: Group[];
  errors?: { text: string }[];
  proposed?: { group: string; genesis: string; in: string; decided: boolean }[];
}

const ACTIONS: Record<string, string[]> = {
  running: ['stop', 'remove'],
  stopped: ['start', 'remove'],
  removed: ['recover'],
};
const tasks = useTasks();
const newGroup = computed(() => tasks.value?.find(task => task.name === 'group-new'));
const isForced = ref(false);
const groups = useQuery(() => call<Listed>('groups'), [], { everyMs: 4_000 });
// A node cannot give up the last group that it runs.
const actionsOf = ({ status }: Group): string[] =>
  status === 'running' && groups.value?.groups.filter(one => one.status === 'running').length === 1
    ? []
    : (ACTIONS[status] ?? []);
watch(
  () => groups.value?.groups.map(one => one.status).join(),
  () => readSession().catch(() => undefined),
);
</script>

<template>
  <div class="stack">
    <section class="panel">
      <h2>{{ t('Groups on this node', '本节点的群组') }}</h2>
      <ErrorNote :error="groups.error || (groups.value?.errors?.[0]?.text ?? '')" />
      <DataTable
        :label="t('Groups', '群组')"
        :count="groups.value?.groups.length"
        :heads="[
          t('Group', '群组'),
          t('Status', '状态'),
          t('Consensus', '共识'),
          t('Crypto suite', '密码套件'),
          t('Genesis fingerprint', '创世配置指纹'),
          '',
        ]">
        <tr v-for="one in groups.value?.groups" :key="one.group" :data-group="one.group">
          <td>
            <RouterLink :to="link('', one.group)">{{ one.group }}</RouterLink>
          </td>
          <td class="wraps">
            <span class="tag" :class="one.status === 'running' ? 'good' : 'warning'">{{ word(one.status) }}</span>
            {{ visible(one.note ?? '') }}
          </td>
          <td>{{ one.consensus }}</td>
          <td>{{ one.suite }}</td>
          <td class="mono">{{ one.digest }}</td>
          <td class="row">
            <ApiButton
              v-for="action in may('admin') && !session?.is_development ? actionsOf(one) : []"
              :key="action"
              method="change-group"
              :given="{ name: one.group, action, force: isForced || undefined }"
              :button="word(action)"
              :subject="one.group"
              :command="command('group', action, folder(), one.group, ...(isForced ? ['--accept', 'outage'] : []))"
              @open="isForced = false"
              @done="groups.reload">
              <label v-if="action === 'stop' || action === 'remove'" class="row">
                <input v-model="isForced" type="checkbox" />{{
                  t('Force, even if the group loses its quorum and stalls', '强制执行：即使群组将因此停止出块')
                }}
              </label>
            </ApiButton>
          </td>
        </tr>
      </DataTable>
      <p v-for="one in groups.value?.proposed" :key="one.genesis" class="note" :class="{ good: one.decided }">
        {{
          one.decided
            ? t(`${one.group} has been approved. Start it with:`, `${one.group} 已获通过，启动命令：`)
            : t(
                `${one.group} is awaiting votes. To start it once approved, run:`,
                `${one.group} 正在等待投票。运行以下命令，通过后即可启动：`,
              )
        }}
        <span class="mono">{{ command('group', 'join', folder(), one.genesis, '--in', one.in, '--wait') }}</span>
      </p>
      <TaskLinks :tasks="['group-join', 'group-leave', 'group-key', 'group-usage']" />
      <SameAs :command="command('group', 'list', folder())" :request="request('groups', {})" />
    </section>
    <section class="panel">
      <h2>{{ t('New group', '新建群组') }}</h2>
      <ErrorNote :error="tasks.error" />
      <TaskForm v-if="newGroup" :task="newGroup" :button="t('Create group', '创建群组')" @finished="groups.reload" />
      <template v-else-if="!may('admin')">
        <p class="faint">{{ t('Creating a group requires the administrator role.', '创建群组需要管理员角色。') }}</p>
        <SameAs :command="command('group', 'new', 'DIR', 'GROUP')" />
      </template>
    </section>
  </div>
</template>
