<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import DataTable from '../components/DataTable.vue';
import { count, cut, time, visible } from '../text/format';
import { t } from '../text/language';
import CallName from './CallName.vue';
import { actionText, callerText, outcomeText, sourceText, type Entry } from './entries';

defineProps<{ entries: Entry[] | undefined; empty: string }>();
defineEmits<{ choose: [caller: string] }>();

const TARGET_SIZE_MAX = 42; // An address fits. The tooltip and the export have the whole text.
const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
const tone = (entry: Entry): string =>
  entry.outcome === 'ok' ? 'good' : entry.outcome === 'denied' ? 'error' : 'warning';
</script>

<template>
  <DataTable
    :label="t('Audit log', '审计日志')"
    :count="entries?.length"
    :empty="empty"
    :heads="[
      t('No.', '序号'),
      t(`Time (${zone})`, `时间（${zone}）`),
      t('Who', '操作者'),
      t('What', '操作'),
      t('Result', '结果'),
      t('Details', '详情'),
    ]">
    <tr v-for="(one, i) in entries" :key="i">
      <td>
        <span v-if="one.sequence === null" class="tag warning">
          {{ t('unprotected', '未受保护') }}
        </span>
        <template v-else>{{ count(one.sequence) }}</template>
      </td>
      <td>{{ time(one.at_ms) }}</td>
      <td class="wraps">
        <button
          v-if="one.caller"
          class="caller"
          :title="t('Show only this user', '只显示此用户')"
          @click="$emit('choose', one.caller)">
          {{ visible(callerText(one)) }}
        </button>
        <template v-else>{{ one.address ? t('Not logged in', '未登录') : t('The node', '节点') }}</template>
        <p v-if="one.caller || one.address" class="faint">
          {{ visible([sourceText(one), one.address].filter(Boolean).join(' · ')) }}
        </p>
      </td>
      <td class="wraps">
        <span :title="visible(one.action)">{{ visible(actionText(one)) }}</span>{{ ' '
        }}<CallName v-if="one.transaction" :hash="one.transaction" :group="one.group" />
        <p>
          <strong :title="visible(one.target)"> {{ visible(cut(one.target, TARGET_SIZE_MAX)) }} </strong>{{ ' '
          }}<span class="faint">{{ visible(one.group) }}</span>
        </p>
      </td>
      <td>
        <span v-if="one.outcome" class="tag" :class="tone(one)"> {{ visible(outcomeText(one)) }} </span>{{ ' '
        }}<template v-if="one.count > 1">× {{ count(one.count) }}</template>
      </td>
      <td class="wraps details">
        <span lang="en">{{ visible(one.detail) }}</span>
        <p class="mono">{{ visible(one.transaction) }}</p>
        <p v-if="one.sender" class="mono">{{ t('Sender', '发送方') }} {{ visible(one.sender) }}</p>
      </td>
    </tr>
  </DataTable>
</template>

<style scoped>
.caller {
  padding: 0;
  border: 0;
  background: none;
  color: var(--link);
  font: inherit;
  text-align: left;
  overflow-wrap: anywhere;
  cursor: pointer;
}
.caller:hover {
  text-decoration: underline;
}
td.wraps {
  min-width: 200px;
}
td.details {
  width: 34%;
}
</style>
