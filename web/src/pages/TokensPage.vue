<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { usePages } from '../api/query';
import DataTable from '../components/DataTable.vue';
import PageTurner from '../components/PageTurner.vue';
import { t } from '../text/language';
import type { TokenTotals } from '../tokens/balances';
import TokenRow from '../tokens/TokenRow.vue';

const pages = usePages<TokenTotals>('tokens', () => ({}));
</script>

<template>
  <section class="panel">
    <DataTable
      :label="t('Tokens', '代币')"
      :count="pages.query.value?.items.length"
      :empty="t('A token appears here after its first mint or transfer.', '代币首次铸造或转账后将显示在此处。')"
      :heads="[
        t('Name', '名称'),
        t('Standard', '标准'),
        t('Contract', '合约'),
        t('Minted minus burned', '铸造量减销毁量'),
        t('Holders', '持有者'),
        t('Transfers', '转账次数'),
      ]">
      <TokenRow v-for="one in pages.query.value?.items" :key="one.address + one.standard" :token="one" />
    </DataTable>
    <PageTurner :pages="pages" is-ranked />
    <p class="faint">
      {{ t('Any contract can use any name, so check the address.', '任何合约都可使用任意名称，请核对地址。') }}
    </p>
  </section>
</template>
