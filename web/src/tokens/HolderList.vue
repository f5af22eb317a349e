<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// A token's holders by balance or, with `byId`, the owners of each ID.
import { computed, ref } from 'vue';
import { wholeNumber } from '../abi/values';
import { callGroup } from '../api/node';
import { usePages } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import DataTable from '../components/DataTable.vue';
import ExportButton from '../components/ExportButton.vue';
import PageTurner from '../components/PageTurner.vue';
import TextField from '../components/TextField.vue';
import { count } from '../text/format';
import { t } from '../text/language';
import { BALANCE_HEADS, balanceRows, type Balance, type TokenTotals } from './balances';
import CheckedBalance from './CheckedBalance.vue';
import ItemUri from './ItemUri.vue';

const props = defineProps<{ token: TokenTotals; byId?: boolean }>();
const SIZE = 25,
  firstId = ref('');
const cursorOf = (id: string): string | undefined =>
  id.trim() ? wholeNumber(id.replace('#', '')).toString(16).padStart(64, '0') : undefined;
const pages = usePages<Balance>(
  'holders',
  () => ({ address: props.token.address, by_id: props.byId, count: SIZE, first: firstId.value }),
  async (method, { first, before, ...given } = {}) =>
    callGroup(method, { ...given, before: before ?? cursorOf(String(first)) }),
);
const page = computed(() => pages.query.value),
  supply = computed(() => BigInt(props.token.supply ?? 0));
const percentOf = (one: Balance): number => Number((BigInt(one.amount) * 1_000_000n) / supply.value) / 10_000;
</script>

<template>
  <div v-if="byId" class="row">
    <div><TextField v-model="firstId" :label="t('Start at token ID', '起始代币 ID')" /></div>
  </div>
  <p v-if="token.unexplained" class="note warning">
    {{
      t(
        'The transfer events of this token do not add up, so this list is unreliable. Accounts with an impossible balance:',
        '该代币的转账事件无法对平，此列表不可靠。余额异常的账户数：',
      )
    }}
    {{ count(token.unexplained) }}
  </p>
  <p v-if="byId && token.skipped_ids" class="note warning">
    {{
      t(
        'This list is unreliable, because a block transferred too many IDs to index.',
        '某个区块转移的 ID 过多，未能全部索引，此列表不可靠。',
      )
    }}
  </p>
  <DataTable
    :label="t('Holders', '持有者')"
    :count="page?.items.length"
    :empty="t('No holders found.', '暂无持有者。')"
    :heads="
      byId
        ? [t('Owner', '所有者'), t('Token', '代币'), t('Metadata URI', '元数据 URI')]
        : [t('Rank', '排名'), t('Holder', '持有者'), t('Balance', '余额'), t('Share', '占比')]
    ">
    <tr v-for="(one, i) in page?.items" :key="`${one.holder} ${one.id}`">
      <td v-if="!byId">{{ count(SIZE * pages.trail.value.length + i + 1) }}</td>
      <td><AddressLink :address="one.holder" /></td>
      <td><CheckedBalance :balance="one" :block="page!.last_block!" is-brief /></td>
      <td v-if="byId" class="wraps"><ItemUri :item="one" /></td>
      <td v-else-if="supply && !token.unexplained">
        <progress :value="percentOf(one)" max="100" aria-hidden="true" />
        {{ percentOf(one) < 0.01 ? `< ${count(0.01, 2)}` : count(percentOf(one), 2) }}%
      </td>
      <td v-else>–</td>
    </tr>
  </DataTable>
  <PageTurner :pages="pages" is-ranked>
    <ExportButton
      :pages="pages"
      :name="`holders-${token.address.slice(0, 10)}`"
      :heads="BALANCE_HEADS"
      :rows-of="balanceRows" />
    <span v-if="page" class="faint">{{
      t(
        `Calculated from transfer events up to block ${count(page.last_block)}. Balances that changed without an event are not ranked correctly.`,
        `根据截至区块 ${count(page.last_block)} 的转账事件计算。未产生事件的余额变动不会反映在排名中。`,
      )
    }}</span>
  </PageTurner>
</template>

<style scoped>
progress {
  width: 90px;
  vertical-align: middle;
  accent-color: var(--link);
}
</style>
