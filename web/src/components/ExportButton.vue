<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts" generic="Item">
// Saves all pages of a list, with its current filters, as a CSV file.
import { onScopeDispose, ref } from 'vue';
import { useAction, type Pages } from '../api/query';
import type { Cursor, Page } from '../api/types';
import { csv, download } from '../text/files';
import { count } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import ErrorNote from './ErrorNote.vue';

const props = defineProps<{
  pages: Pages<Item>;
  name: string;
  heads: string[];
  rowsOf: (item: Item, page: Page<Item>) => Promise<unknown[][]>;
  rowsAfter?: (page: Page<Item>) => unknown[][];
}>();
const ROWS_MAX = 10_000,
  action = useAction(),
  rowCount = ref(0),
  isStopped = ref(false);
onScopeDispose(() => {
  isStopped.value = true;
});

async function collect(rows: unknown[][]): Promise<void> {
  const blocks = new Set<number | undefined>();
  for (let before: Cursor | null | undefined; before !== null;) {
    if (isStopped.value) throw new Error(t('The export was stopped.', '导出已停止。'));
    if (rows.length >= ROWS_MAX)
      throw new Error(
        t('The list is too long. Narrow it, or use “hanse export”.', '列表过长。请缩小范围，或使用“hanse export”。'),
      );
    const page: Page<Item> = await props.pages.read({ before, count: 1_000 });
    for (const item of page.items) rows.push(...(await props.rowsOf(item, page)));
    rows.push(...(props.rowsAfter?.(page) ?? []));
    rowCount.value = rows.length;
    blocks.add(page.last_block);
    before = page.older;
  }
  if (blocks.size > 1)
    throw new Error(
      t(
        'New blocks arrived during the export, so holders may be missing or repeated.',
        '导出期间产生了新区块，持有者可能遗漏或重复。',
      ),
    );
}

const save = (): Promise<void> =>
  action.run(async () => {
    const rows: unknown[][] = [];
    isStopped.value = false;
    rowCount.value = 0;
    try {
      await collect(rows);
      download(`${props.name}.csv`, csv([props.heads, ...rows]));
    } catch (error) {
      if (rows.length && !isStopped.value) download(`${props.name}-incomplete.csv`, csv([props.heads, ...rows]));
      throw error;
    }
  });
</script>

<template>
  <NButton v-if="action.isBusy" size="small" @click="isStopped = true">
    {{ t('Stop export', '停止导出') }} ({{ count(rowCount) }})</NButton
  >
  <NButton v-else-if="pages.query.value?.items.length || pages.query.value?.older" size="small" @click="save">{{
    t('Export as CSV', '导出 CSV')
  }}</NButton>
  <ErrorNote :error="action.error && `${t('The export is incomplete.', '导出不完整。')} ${action.error}`" />
</template>
