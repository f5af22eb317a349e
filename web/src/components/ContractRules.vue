<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
// What the administrator of a contract decides in a governed group: whether it is frozen, and who may call each method.
import { computed, ref } from 'vue';
import { onlyReads, selectorOf, signatureOf, type Entry } from '../abi/coding';
import { known, PERMISSIONS, read } from '../abi/contracts';
import { hexOf, parseAddress } from '../abi/values';
import { head } from '../api/node';
import { useQuery } from '../api/query';
import { builtInOrder, type Order } from '../keys/send';
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import AddressLink from './AddressLink.vue';
import ChoiceField from './ChoiceField.vue';
import CutOffNote from './CutOffNote.vue';
import ErrorNote from './ErrorNote.vue';
import SendButton from './SendButton.vue';
import TextField from './TextField.vue';

const props = defineProps<{ address: string; abi: Entry[] }>();
const methods = computed(() =>
  props.abi
    .filter(one => one.type === 'function' && !onlyReads(one))
    .map(one => [selectorOf(one), cut(visible(signatureOf(one)), 80)]),
);
const method = ref(methods.value[0]?.[0] ?? ''),
  rule = ref('1'),
  caller = ref('');
const rules = computed(() => [
  t('Unrestricted', '不限制'),
  t('Allowlisted accounts only', '仅白名单可调用'),
  t('All except denylisted accounts', '仅禁止黑名单调用'),
]);

const LISTED_MAX = 200;
const state = useQuery(
  async () => ({
    administrator: (await read<[string]>(PERMISSIONS, 'getAdmin(address) returns (address)', props.address))[0],
    isAvailable: (await read<[boolean]>(PERMISSIONS, 'contractAvailable(address) returns (bool)', props.address))[0],
  }),
  [],
  { on: [head] },
);
const rights = useQuery(
  async () =>
    method.value
      ? read<[bigint, string[], string[]]>(
          PERMISSIONS,
          'getMethodAuth(address, bytes4) returns (uint8, string[], string[])',
          props.address,
          hexOf(method.value, 4),
        )
      : undefined,
  [method],
  { on: [head] },
);

const order = (name: string, ...values: (string | bigint)[]): Order =>
  builtInOrder(PERMISSIONS, known(name), [props.address, ...values]);
</script>

<template>
  <ErrorNote :error="state.error" />
  <template v-if="state.value">
    <dl class="facts">
      <dt>{{ t('Administrator', '管理员') }}</dt>
      <dd v-if="BigInt(state.value.administrator) === 0n">
        {{ t('None; the committee can appoint one', '无；可由委员会指定') }}
      </dd>
      <dd v-else><AddressLink :address="state.value.administrator" is-whole /></dd>
      <dt>{{ t('Status', '状态') }}</dt>
      <dd data-state>{{ state.value.isAvailable ? t('active', '正常') : t('frozen or abolished', '已冻结或废止') }}</dd>
    </dl>
    <SendButton
      is-plain
      :button="state.value.isAvailable ? t('Freeze', '冻结') : t('Unfreeze', '解冻')"
      :order="() => order('setContractStatus', state.value!.isAvailable ? 1n : 0n)" />
  </template>
  <h3 class="item">{{ t('Method permissions', '方法调用权限') }}</h3>
  <ChoiceField v-if="methods.length" v-model="method" :label="t('Method', '方法')" :choices="methods" />
  <TextField v-else v-model="method" :label="t('Method selector', '方法选择器')" hint="0xa9059cbb" />
  <ErrorNote :error="rights.error" />
  <template v-if="rights.value">
    <dl class="facts">
      <dt>{{ t('Policy', '策略') }}</dt>
      <dd data-rule>{{ rules[Number(rights.value[0])] }}</dd>
      <dt>{{ t('Allowlist', '白名单') }}</dt>
      <dd class="row">
        <AddressLink v-for="one in rights.value[1].slice(0, LISTED_MAX)" :key="one" :address="`0x${one}`" /><CutOffNote
          :shown="LISTED_MAX"
          :total="rights.value[1].length" />
      </dd>
      <dt>{{ t('Denylist', '黑名单') }}</dt>
      <dd class="row">
        <AddressLink v-for="one in rights.value[2].slice(0, LISTED_MAX)" :key="one" :address="`0x${one}`" /><CutOffNote
          :shown="LISTED_MAX"
          :total="rights.value[2].length" />
      </dd>
    </dl>
    <div class="columns">
      <div class="stack">
        <ChoiceField
          v-model="rule"
          :label="t('New policy', '新策略')"
          :choices="rules.map((name, i) => [String(i), name])" />
        <SendButton
          is-plain
          :button="t('Set policy', '设置策略')"
          :order="() => order('setMethodAuthType', hexOf(method, 4), BigInt(rule))" />
      </div>
      <div class="stack">
        <TextField v-model="caller" :label="t('Account', '账户')" hint="0x…" />
        <SendButton
          is-plain
          :button="t('Allow', '允许')"
          :order="() => order('openMethodAuth', hexOf(method, 4), parseAddress(caller))" />
        <SendButton
          is-plain
          :button="t('Deny', '禁止')"
          :order="() => order('closeMethodAuth', hexOf(method, 4), parseAddress(caller))" />
      </div>
    </div>
  </template>
</template>
