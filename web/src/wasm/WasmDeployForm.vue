<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref, shallowRef } from 'vue';
import { entriesOf, withKind, type Entry } from '../abi/coding';
import { forgetAbis } from '../abi/contracts';
import { blank, valueOf, type Typed } from '../abi/values';
import { command } from '../api/equivalents';
import { callGroup, readLabels } from '../api/node';
import type { Transaction } from '../api/types';
import SendButton from '../components/SendButton.vue';
import TextField from '../components/TextField.vue';
import ValueField from '../components/ValueField.vue';
import { sendOptions, type Order } from '../keys/send';
import { visible } from '../text/format';
import { t } from '../text/language';
import { argumentWord, constructorOf, fullPath, initCode, pathDeployment, type WasmContract } from './deployment';

const props = defineProps<{ contract: WasmContract; moduleFile: string; abiFile: string }>();
const emit = defineEmits<{ deployed: [contract: { address: string; abi: Entry[] }] }>();

const abi = withKind(entriesOf(props.contract.abi), props.contract.kind);
const constructor = constructorOf(props.contract),
  inputs = constructor?.inputs ?? [];
const typed = shallowRef<Typed[]>(inputs.map(one => blank(one))),
  wei = ref(''),
  path = ref('');

function order(): Order {
  const values = inputs.map((one, i) => valueOf(one, typed.value[i]));
  const value = valueOf({ name: 'wei', type: 'uint256' }, wei.value || '0') as bigint;
  const byPath = path.value.trim() ? pathDeployment(props.contract, values, path.value.trim()) : undefined;
  const options = [
    ...(abi.length ? ['--abi', props.abiFile] : []),
    ...(byPath ? ['--path', byPath.to] : []),
    ...sendOptions(value, Boolean(byPath)),
  ];
  const words = values.length ? ['--', ...inputs.map((one, i) => argumentWord(one, values[i]))] : [];
  return {
    data: initCode(props.contract, values),
    value,
    abi,
    byPath,
    command: command('contract', 'deploy', props.moduleFile, ...options, ...words),
  };
}

async function showDeployed({ created: address }: Transaction): Promise<void> {
  forgetAbis();
  emit('deployed', { address: address!, abi });
  await callGroup('set-label', { address, label: props.moduleFile.replace(/\.wasm$/i, '') });
  await readLabels();
}
</script>

<template>
  <form class="stack" @submit.prevent>
    <p v-if="contract.kind === 'stylus' && !constructor" class="note warning">
      {{
        t(
          'No constructor will run. If the contract has one, add it to the ABI; otherwise, anyone can call it after deployment.',
          '不会执行构造函数。如果合约有构造函数，请将其加入 ABI，否则部署后任何人都能调用它。',
        )
      }}
    </p>
    <ValueField
      v-for="(one, i) in inputs"
      :key="i"
      :parameter="one"
      :name="one.name || String(i)"
      :model-value="typed[i]"
      @update:model-value="typed = typed.with(i, $event)" />
    <TextField
      v-if="contract.kind === 'liquid'"
      v-model="path"
      :label="t('Path (optional)', '路径（可选）')"
      hint="/apps/asset" />
    <TextField
      v-else-if="constructor?.stateMutability === 'payable'"
      v-model="wei"
      :label="t('Value (wei)', '金额（wei）')"
      hint="1.5 ether" />
    <p v-if="path.trim()" class="faint wraps" data-new-path>
      {{ t('Full path:', '完整路径：') }} <code>{{ visible(fullPath(path.trim())) }}</code>
    </p>
    <SendButton :button="t('Deploy', '部署')" :order="order" :after="showDeployed" />
  </form>
</template>
