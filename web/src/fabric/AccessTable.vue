<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { RouterLink } from 'vue-router';
import DataTable from '../components/DataTable.vue';
import { count, visible } from '../text/format';
import { t } from '../text/language';
import BytesText from './BytesText.vue';
import { transactionLink } from './links';
import type { ScopeAccesses } from './types';
import { accessName } from './words';

defineProps<{ channel: string; scope: ScopeAccesses }>();
</script>

<template>
  <h3 class="wraps">
    {{ visible(scope.chaincode) }}
    <template v-if="scope.collection"
      >/ {{ visible(scope.collection) }}
      <span class="tag">{{ t('private: hashes only', '私有数据：仅显示哈希') }}</span>
    </template>
  </h3>
  <DataTable
    :label="visible(`${scope.chaincode} ${scope.collection}`)"
    :count="scope.entries.length"
    :heads="[
      t('Operation', '操作'),
      ...(scope.collection
        ? [t('Key hash', '键哈希'), t('Version or value hash', '版本或值哈希')]
        : [t('Key', '键'), t('Version or value', '版本或值')]),
    ]">
    <tr v-for="(one, i) in scope.entries" :key="i" :data-access="one.kind">
      <td class="operation">{{ accessName(one.kind) }}</td>
      <td class="wraps key">
        <template v-if="one.end">
          <BytesText v-if="one.key.bytes" :of="one.key" />
          <span v-else class="faint">{{ t('first key', '第一个键') }}</span>
          → <BytesText v-if="one.end.bytes" :of="one.end" />
          <span v-else class="faint">{{ t('last key', '最后一个键') }}</span>
        </template>
        <BytesText v-else :of="one.key" />
      </td>
      <td class="wraps">
        <BytesText v-if="one.value" :of="one.value" />
        <RouterLink v-else-if="one.version" :to="transactionLink(channel, one.version)">
          {{
            t(
              `block ${count(one.version.block)}, transaction ${one.version.index}`,
              `区块 ${count(one.version.block)}，交易 ${one.version.index}`,
            )
          }}
        </RouterLink>
        <span v-else-if="one.kind === 'read'" class="faint">{{ t('The key did not exist.', '该键当时不存在。') }}</span>
        <span v-else-if="one.end" class="faint">
          {{
            one.is_exhausted
              ? t('Read to the end of the range.', '已读完整个范围。')
              : t('Stopped at the last key shown.', '读取到所示的末键为止。')
          }}
          {{
            one.is_summarised ? t('The transaction records only hashes of the results.', '交易仅记录结果的哈希。') : ''
          }}
        </span>
        <span v-else-if="one.metadata?.length === 0" class="faint">{{
          t('All metadata removed.', '已移除全部元数据。')
        }}</span>
        <p v-for="(entry, k) in one.metadata" :key="k" class="mono">{{ visible(entry) }}</p>
      </td>
    </tr>
  </DataTable>
</template>

<style scoped>
td.operation {
  width: 120px;
}
td.key {
  width: 42%;
}
</style>
