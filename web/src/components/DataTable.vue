<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { isGrey } from '../api/query';
import { t } from '../text/language';

/** `count` is undefined until the rows are known. */
defineProps<{ label: string; heads: string[]; count: number | undefined; empty?: string }>();
</script>

<template>
  <div v-if="count" class="scrolls" role="group" :aria-label="label" tabindex="0">
    <table
      :class="{ wide: heads.length > 3 }"
      :style="Object.fromEntries(heads.map((head, i) => [`--head-${i + 1}`, JSON.stringify(head)]))">
      <thead>
        <tr>
          <th v-for="(head, i) in heads" :key="i" scope="col">
            <span :class="{ unseen: !head }">{{ head || t('Actions', '操作') }}</span>
          </th>
        </tr>
      </thead>
      <tbody>
        <slot />
      </tbody>
    </table>
  </div>
  <p v-else-if="count === 0 && isGrey" class="empty">
    {{ t('This list was empty when it was last read.', '上次读取时此列表为空。') }}
  </p>
  <p v-else-if="count === 0" class="empty">{{ empty ?? t('No data.', '暂无数据。') }}</p>
</template>
