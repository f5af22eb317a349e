<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import { decode, encodeCall, onlyReads, shown, type Entry, type Shown } from '../abi/coding';
import { abiOf, explained } from '../abi/contracts';
import { blank, typeOf, valueOf, type Typed, type Value } from '../abi/values';
import { command, consoleCommand, groupOptions, request } from '../api/equivalents';
import { group, web3 } from '../api/node';
import { useAction, useQuery } from '../api/query';
import type { Transaction } from '../api/types';
import ProposedCalls from '../calls/ProposedCalls.vue';
import { account } from '../keys/accounts';
import { callWords, orderOf, type Order } from '../keys/send';
import { t } from '../text/language';
import AmountHint from '../tokens/AmountHint.vue';
import AmountList from '../tokens/AmountList.vue';
import { hasSuffix, inBaseUnits, returnsAmount, takesAmount } from '../tokens/amounts';
import { unitOf } from '../tokens/metadata';
import { NButton } from '../ui';
import CutOffNote from './CutOffNote.vue';
import ErrorNote from './ErrorNote.vue';
import EventItem from './EventItem.vue';
import SameAs from './SameAs.vue';
import SendButton from './SendButton.vue';
import TextField from './TextField.vue';
import ValueField from './ValueField.vue';
import ValueList from './ValueList.vue';

const props = defineProps<{ address: string; entry: Entry }>();
const typed = shallowRef<Typed[]>(props.entry.inputs.map(one => blank(one))),
  wei = ref('');
const EVENTS_MAX = 10;
const action = useAction<Shown[]>([typed, () => account.value?.address]);

const isPayment = takesAmount(props.entry);
const hasIntegers = props.entry.inputs.some(one => typeOf(one).includes('uint'));
const token = useQuery(async () => (hasIntegers || returnsAmount(props.entry) ? unitOf(props.address) : undefined));
const unit = computed(() => (token.value?.decimals === undefined ? undefined : token.value));

// Any integer of a token's function may be an amount.
const parseUint = (text: string): bigint => inBaseUnits(text, unit.value);
const values = (): Value[] =>
  props.entry.inputs.map((one, i) => valueOf(one, typed.value[i], unit.value || isPayment ? parseUint : undefined));
const asked = (): unknown[] => [
  { from: account.value?.address, to: props.address, data: encodeCall(props.entry, values()) },
  'latest',
];
const order = (): Order =>
  orderOf(props.address, props.entry, values(), valueOf({ name: 'wei', type: 'uint256' }, wei.value || '0') as bigint);
const valuesIn = (output: string): Shown[] => shown(props.entry.outputs, decode(props.entry.outputs, output));

const ask = (): Promise<void> =>
  action.run(async () => {
    const abi = await abiOf(props.address);
    return valuesIn(await explained(web3<string>('eth_call', ...asked()), abi));
  });

// Output that does not match the ABI is an error of the transaction.
const checkOutput = ({ output }: Transaction): Shown[] => (output === '0x' ? [] : valuesIn(output));

const amounts = computed(() => {
  const found: bigint[] = [];
  const collect = (text: string): bigint => {
    const amount = parseUint(text);
    if (unit.value && (isPayment || hasSuffix(text, unit.value))) found.push(amount);
    return amount;
  };
  for (const [i, one] of props.entry.inputs.entries())
    try {
      valueOf(one, typed.value[i], collect);
    } catch {
      /* Sending reports the mistake. */
    }
  return found;
});

const data = computed(() => {
  try {
    return encodeCall(props.entry, values());
  } catch {
    return undefined;
  }
});

const same = computed(() => {
  try {
    const words = callWords(props.entry, values(), `(${props.entry.outputs.map(typeOf).join(',')})`);
    const given = { group: group.value, params: asked() },
      from = account.value ? ['--from', account.value.address] : [];
    // The port of FISCO BCOS takes no caller that has not signed.
    const line =
      from.length && groupOptions().includes('--group')
        ? consoleCommand('web3/eth_call', given)
        : command('contract', 'call', props.address, ...words, ...from, ...groupOptions());
    return { command: line, request: request('web3/eth_call', given) };
  } catch {
    return undefined;
  }
});

if (onlyReads(props.entry) && !props.entry.inputs.length) watch(() => account.value?.address, ask, { immediate: true });
</script>

<template>
  <form class="stack" @submit.prevent>
    <ValueField
      v-for="(one, i) in entry.inputs"
      :key="i"
      :parameter="one"
      :name="one.name || String(i)"
      :model-value="typed[i]"
      @update:model-value="typed = typed.with(i, $event)" />
    <AmountList :token="address" :amounts="amounts" data-preview />
    <AmountHint v-if="unit && isPayment" :unit="unit" />
    <TextField
      v-if="entry.stateMutability === 'payable'"
      v-model="wei"
      :label="t('Value (wei)', '金额（wei）')"
      hint="1.5 ether" />
    <ProposedCalls v-if="data" :to="address" :source="data" :from="account?.address" />
    <template v-if="onlyReads(entry)">
      <div>
        <NButton attr-type="submit" :disabled="action.isBusy" @click="ask">{{ t('Call', '调用') }}</NButton>
      </div>
      <ErrorNote :error="action.error" />
      <SameAs v-if="same" v-bind="same" />
      <div aria-live="polite" data-answer>
        <ValueList v-if="action.value" :values="action.value" />
        <AmountList
          v-if="action.value && unit && returnsAmount(entry)"
          :token="address"
          :amounts="[BigInt(action.value[0].text)]" />
      </div>
    </template>
    <SendButton v-else v-slot="{ transaction }" :button="t('Send', '发送')" :order="order" :after="checkOutput">
      <div data-answer><ValueList :values="checkOutput(transaction)" /></div>
      <EventItem
        v-for="event in transaction.events?.slice(0, EVENTS_MAX)"
        :key="event.place"
        :event="event"
        :at="transaction" />
      <CutOffNote :shown="EVENTS_MAX" :total="transaction.event_count" />
    </SendButton>
  </form>
</template>
