<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// A table of FISCO BCOS's table contracts: its rows from a key on, and forms to change them.
import { ref, watch } from 'vue';
import { known, read, TABLES } from '../abi/contracts';
import { head } from '../api/node';
import { useQuery } from '../api/query';
import { builtInOrder, type Order } from '../keys/send';
import { csv, download } from '../text/files';
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import DataTable from './DataTable.vue';
import ErrorNote from './ErrorNote.vue';
import SendButton from './SendButton.vue';
import TextField from './TextField.vue';

const props = defineProps<{ path: string; address: string }>();
const SIZE = 50,
  AT_LEAST = 1n,
  LEAST_NUMBER = '-9223372036854775808';
const fromKey = ref(''),
  key = ref(''),
  values = ref<string[]>([]);

async function rowsFrom(first: string): Promise<{ rows: string[][]; isKeyValue: boolean }> {
  try {
    const [rows] = await read<[[string, string[]][]]>(
      props.address,
      'select((uint8, string)[], (uint32, uint32)) returns ((string, string[])[])',
      [[AT_LEAST, first]],
      [0, SIZE + 1],
    );
    return { rows: rows.map(row => row.flat()), isKeyValue: false };
  } catch (error) {
    // A table of keys and values can only be asked for one key.
    const [isThere, value] = await read<[boolean, string]>(
      props.address,
      'get(string) returns (bool, string)',
      first,
    ).catch(() => {
      throw error;
    });
    return { rows: isThere ? [[first, value]] : [], isKeyValue: true };
  }
}

const table = useQuery(
  async () => {
    const [[isNumeric, keyName, columns]] = await read<[[bigint, string, string[]]]>(
      TABLES,
      'descWithKeyOrder(string) returns ((uint8, string, string[]))',
      props.path,
    );
    const { rows, isKeyValue } = await rowsFrom(fromKey.value || (isNumeric ? LEAST_NUMBER : ''));
    return { keyName, columns, isKeyValue, rows: rows.slice(0, SIZE), next: rows[SIZE]?.[0] };
  },
  [fromKey],
  { on: [head] },
);
watch(
  () => table.value?.columns.length,
  length => {
    values.value = Array.from({ length: length ?? 0 }, (_, i) => values.value[i] ?? '');
  },
);

const insert = (): Order => builtInOrder(props.address, known('insert'), [[key.value, values.value]]);
const update = (): Order =>
  builtInOrder(props.address, known('update'), [
    key.value,
    table.value!.columns.map((column, i) => [column, values.value[i]]),
  ]);
const remove = (): Order => builtInOrder(props.address, known('remove'), [key.value]);
</script>

<template>
  <section class="panel">
    <TextField
      v-model="fromKey"
      :label="table.value?.isKeyValue ? t('Key to look up', '要查询的键') : t('Start key', '起始主键')" />
    <ErrorNote :error="table.error" />
    <template v-if="table.value">
      <DataTable
        :label="t('Rows', '表记录')"
        :count="table.value.rows.length"
        :heads="[table.value.keyName, ...table.value.columns]"
        :empty="t('No rows.', '没有记录。')">
        <tr v-for="row in table.value.rows" :key="row[0]">
          <td v-for="(text, i) in row" :key="i" class="wraps">{{ visible(cut(text, 500)) }}</td>
        </tr>
      </DataTable>
      <div class="row">
        <NButton v-if="table.value.next" size="small" @click="fromKey = table.value.next">{{
          t('Next', '下一页')
        }}</NButton>
        <NButton
          size="small"
          @click="download('rows.csv', csv([[table.value.keyName, ...table.value.columns], ...table.value.rows]))">
          {{ t('Export page as CSV', '导出本页 CSV') }}
        </NButton>
      </div>
    </template>
  </section>
  <section v-if="table.value && !table.value.isKeyValue" class="panel">
    <h2>{{ t('Edit row', '修改记录') }}</h2>
    <div class="row fields">
      <TextField v-model="key" :label="table.value.keyName" />
      <TextField v-for="(_, i) in values" :key="i" v-model="values[i]" :label="table.value.columns[i]" />
    </div>
    <SendButton :button="t('Insert', '插入')" :order="insert" />
    <SendButton is-plain :button="t('Overwrite', '覆盖')" :order="update" />
    <SendButton is-plain :button="t('Remove', '删除')" :order="remove" />
  </section>
</template>
