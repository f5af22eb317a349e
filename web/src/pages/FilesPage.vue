<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { RouterLink, useRoute, type RouteLocationRaw } from 'vue-router';
import { FILES, known, read, TABLES } from '../abi/contracts';
import { parseAddress } from '../abi/values';
import { head, link } from '../api/node';
import { useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import ChoiceField from '../components/ChoiceField.vue';
import DataTable from '../components/DataTable.vue';
import ErrorNote from '../components/ErrorNote.vue';
import PartTurner from '../components/PartTurner.vue';
import SendButton from '../components/SendButton.vue';
import TableRows from '../components/TableRows.vue';
import TextField from '../components/TextField.vue';
import { builtInOrder, type Order } from '../keys/send';
import { visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';

const SIZE = 50,
  route = useRoute(),
  first = ref(0);
const parts = computed(() =>
  String(route.query.path ?? '')
    .split('/')
    .filter(Boolean),
);
const path = computed(() => `/${parts.value.join('/')}`);
const placeOf = (names: string[]): RouteLocationRaw => ({
  path: link('files'),
  query: { path: `/${names.join('/')}` },
});
watch(path, () => {
  first.value = 0;
});

const found = useQuery(
  async () => {
    const at = path.value,
      [address] = await read<[string]>(FILES, 'readlink(string) returns (address)', at);
    if (BigInt(address)) return { at, address, files: [], total: 0 };
    const [left, files] = await read<[bigint, [string, string, string[]][]]>(
      FILES,
      'list(string, uint256, uint256) returns (int256, (string, string, string[])[])',
      at,
      first.value,
      SIZE,
    );
    if (left < 0n) throw new Error(t(`${at} does not exist`, `${at} 不存在`));
    // Listing a contract's own path returns one entry with its address.
    const contract = files[0]?.[2][0];
    if (contract?.length === 40) return { at, address: `0x${contract}`, isContract: true, files: [], total: 0 };
    return { at, files, total: first.value + files.length + Number(left) };
  },
  [path, first],
  { on: [head] },
);

const kind = ref('table'),
  name = ref(''),
  target = ref(''),
  key = ref(''),
  columns = ref('');

// A relative name starts at the open directory, if that can hold such an entry.
const newPath = computed(() => {
  const given = name.value.trim(),
    roots = { table: ['tables'], link: ['apps'] }[kind.value] ?? ['apps', 'tables'];
  if (!given || given.startsWith('/')) return given;
  return `${roots.includes(parts.value[0]) ? path.value : `/${roots[0]}`}/${given}`;
});

function order(): Order {
  const at = newPath.value;
  if (!at) throw new Error(t('Enter a name.', '请填写名称。'));
  if (kind.value === 'table')
    return builtInOrder(TABLES, known('createTable'), [
      at.replace(/^\/tables\//, ''),
      [key.value.trim(), columns.value.split(/[,，]/).map(one => one.trim())],
    ]);

  return kind.value === 'link'
    ? builtInOrder(FILES, known('link'), [at, parseAddress(target.value), ''])
    : builtInOrder(FILES, known('mkdir'), [at]);
}
</script>

<template>
  <div class="stack">
    <section class="panel">
      <h2 class="row">
        <RouterLink :to="placeOf([])">{{ t('Root', '根目录') }}</RouterLink>
        <template v-for="(part, i) in parts" :key="i"
          >/ <RouterLink :to="placeOf(parts.slice(0, i + 1))">{{ visible(part) }}</RouterLink>
        </template>
      </h2>
      <ErrorNote :error="found.error" />
      <p v-if="found.value?.address">
        {{ found.value.isContract ? t('Contract address:', '合约地址：') : t('Links to', '链接到') }}
        <AddressLink :address="found.value.address" is-whole />
      </p>
      <DataTable
        v-else-if="!found.error"
        :label="t('Files', '文件')"
        :count="found.value?.files.length"
        :heads="[t('Name', '名称'), t('Type', '类型')]"
        :empty="t('This directory is empty.', '此目录为空。')">
        <tr v-for="[file, type] in found.value?.files" :key="file">
          <td>
            <RouterLink :to="placeOf([...parts, file])">{{ visible(file) }}</RouterLink>
          </td>
          <td>{{ word(type) }}</td>
        </tr>
      </DataTable>
      <PartTurner v-model="first" :total="found.value?.total ?? 0" :size="SIZE" />
    </section>
    <TableRows
      v-if="found.value?.address && found.value.at.startsWith('/tables/')"
      :key="found.value.at"
      :path="found.value.at"
      :address="found.value.address" />
    <section v-else class="panel">
      <h2>{{ t('New entry', '新建') }}</h2>
      <form class="stack" @submit.prevent>
        <div class="row fields">
          <ChoiceField
            v-model="kind"
            :label="t('Type', '类型')"
            :choices="[
              ['table', t('Table', '表')],
              ['link', t('Contract link', '合约链接')],
              ['folder', t('Directory', '目录')],
            ]" />
          <TextField v-model="name" :label="t('Name', '名称')" :hint="kind === 'table' ? 'orders' : 'trade'" />
          <template v-if="kind === 'table'">
            <TextField v-model="key" :label="t('Primary key', '主键字段')" hint="id" />
            <TextField v-model="columns" :label="t('Other columns', '其他字段')" hint="buyer, amount" />
          </template>
          <TextField v-if="kind === 'link'" v-model="target" :label="t('Contract', '合约地址')" hint="0x…" />
        </div>
        <p v-if="newPath" class="faint wraps" data-new-path>
          {{ t('Full path:', '完整路径：') }} <code>{{ visible(newPath) }}</code>
        </p>
        <SendButton :key="kind + path" :button="t('Create', '创建')" :order="order" />
      </form>
    </section>
  </div>
</template>
