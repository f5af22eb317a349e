<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { RouterLink } from 'vue-router';
import { BUILT_IN_NAMES, group, labels, link, may, readLabels, status } from '../api/node';
import { usePages } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import ApiButton from '../components/ApiButton.vue';
import ApiForm from '../components/ApiForm.vue';
import DataTable from '../components/DataTable.vue';
import PageTurner from '../components/PageTurner.vue';
import PartTurner from '../components/PartTurner.vue';
import { count } from '../text/format';
import { t } from '../text/language';

const pages = usePages<{ address: string; creator: string; block: number }>('contracts', () => ({}));
const first = ref(0),
  named = computed(() => [...labels.value.keys()].filter(address => !BUILT_IN_NAMES.has(address)));
void readLabels().catch(() => undefined);
</script>

<template>
  <div class="columns">
    <section class="panel">
      <h2>{{ t('Contracts', '合约') }}</h2>
      <DataTable
        :label="t('Contracts', '合约')"
        :count="pages.query.value?.items.length"
        :heads="[t('Contract', '合约'), t('Creator', '创建者'), t('Block', '区块')]"
        :empty="t('No contracts found.', '暂无合约。')">
        <tr v-for="one in pages.query.value?.items" :key="one.address + one.block">
          <td><AddressLink :address="one.address" /></td>
          <td><AddressLink :address="one.creator" /></td>
          <td>
            <RouterLink :to="link(`block/${one.block}`)">#{{ count(one.block) }}</RouterLink>
          </td>
        </tr>
      </DataTable>
      <PageTurner :pages="pages" />
      <div v-if="status!.indexed !== null" class="row item">
        <span class="faint">{{ t('Indexed up to block', '索引已更新至区块') }} {{ count(status!.indexed) }}</span>
        <ApiButton
          v-if="may('admin')"
          method="rebuild-index"
          :given="{ group }"
          :button="t('Rebuild index', '重建索引')"
          :subject="group" />
      </div>
    </section>
    <section class="panel">
      <h2>{{ t('Labelled addresses', '地址标签') }}</h2>
      <DataTable :label="t('Labels', '标签')" :count="named.length" :heads="[t('Address', '地址')]">
        <tr v-for="address in named.slice(first, first + 25)" :key="address">
          <td><AddressLink :address="address" is-whole /></td>
        </tr>
      </DataTable>
      <PartTurner v-model="first" :total="named.length" :size="25" />
      <ApiForm
        v-if="may('developer')"
        method="set-label"
        :fixed="{ group }"
        :button="t('Save label', '保存标签')"
        :fields="[
          { name: 'address', label: t('Address', '地址'), hint: '0x…' },
          { name: 'label', label: t('Label', '标签') },
        ]"
        @done="readLabels" />
    </section>
  </div>
</template>
