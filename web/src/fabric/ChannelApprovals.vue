<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { call } from '../api/client';
import { consoleCommand, request } from '../api/equivalents';
import { useQuery } from '../api/query';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import SameAs from '../components/SameAs.vue';
import { count, cut, visible } from '../text/format';
import { t } from '../text/language';
import type { Approvals } from './types';
import { definitionField } from './words';

const props = defineProps<{ channel: string; blocks: number }>();
const METHOD = 'channel-approvals';
const given = () => ({ channel: props.channel });
const approvals = useQuery(() => call<Approvals>(METHOD, given()), [() => JSON.stringify(given())], {
  on: [() => props.blocks],
});
</script>

<template>
  <section class="panel">
    <h2>{{ t(`Chaincode approvals on ${visible(channel)}`, `${visible(channel)} 的链码批准情况`) }}</h2>
    <ErrorNote :error="approvals.error" />
    <p v-if="approvals.value?.is_complete === false" class="note warning">
      {{
        t(
          'Some uncommitted definitions may be missing, because this peer could not read all the blocks with their approvals.',
          '本节点未能读取包含批准记录的全部区块，部分未提交的定义可能未列出。',
        )
      }}
    </p>
    <DataTable
      :label="t('Approvals', '批准情况')"
      :count="approvals.value?.definitions.length"
      :empty="t('No definition has been approved.', '暂无已批准的链码定义。')"
      :heads="[
        t('Name', '名称'),
        t('Version', '版本'),
        t('Sequence', '序号'),
        t('Status', '状态'),
        t('Policy and collections', '背书策略与私有数据集合'),
        t('Organisations', '组织'),
      ]">
      <tr
        v-for="(one, i) in approvals.value?.definitions"
        :key="i"
        :data-definition="`${one.name} ${one.sequence} ${one.version}`">
        <td>{{ cut(visible(one.name), 60) }}</td>
        <td>
          {{ cut(visible(one.version), 40) }}
          <p v-if="one.init_required" class="faint">{{ t('requires Init', '需要初始化') }}</p>
        </td>
        <td>{{ count(one.sequence) }}</td>
        <td>
          <span class="tag" :class="one.is_committed ? 'good' : 'warning'">{{
            one.is_committed ? t('committed', '已提交') : t('not committed', '未提交')
          }}</span>
        </td>
        <td class="wraps mono">
          {{ visible(one.policy) }}
          <p v-for="(collection, k) in one.collections" :key="k" class="faint">{{ visible(collection) }}</p>
        </td>
        <td>
          <p v-for="org in one.organisations" :key="org.name" class="approval">
            {{ visible(org.name) }}
            <span v-if="org.status === 'approved'" class="tag good">{{ t('approved', '已批准') }}</span>
            <span v-else-if="org.status === 'none'" class="tag">{{ t('not approved', '未批准') }}</span>
            <span v-else class="tag warning">{{
              t('differs in ', '不一致：') + org.differences.map(definitionField).join(t(', ', '、'))
            }}</span>
          </p>
        </td>
      </tr>
    </DataTable>
    <p v-if="approvals.value" class="faint wraps">
      {{ t('Committing a definition requires:', '提交链码定义须满足：') }}
      <code>{{ visible(approvals.value.commit_policy) }}</code>
    </p>
    <SameAs :command="consoleCommand(METHOD, given())" :request="request(METHOD, given())" />
  </section>
</template>

<style scoped>
.approval + .approval {
  margin-top: 4px;
}
</style>
