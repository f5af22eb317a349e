<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue';
import { encode, entriesOf } from '../abi/coding';
import { forgetAbis } from '../abi/contracts';
import { blank, valueOf, wholeNumber, type Typed, type UintParser, type Value } from '../abi/values';
import { command, quoted } from '../api/equivalents';
import { callGroup, group, readLabels, session, status } from '../api/node';
import { useAction, useQuery, type Query } from '../api/query';
import type { Transaction } from '../api/types';
import ErrorNote from '../components/ErrorNote.vue';
import SendButton from '../components/SendButton.vue';
import TextField from '../components/TextField.vue';
import ValueField from '../components/ValueField.vue';
import { account } from '../keys/accounts';
import { sendOptions, type Order } from '../keys/send';
import { formatAmount } from '../text/amounts';
import { download } from '../text/files';
import { bytes, cut, visible } from '../text/format';
import { t } from '../text/language';
import AmountHint from '../tokens/AmountHint.vue';
import { inBaseUnits } from '../tokens/amounts';
import { NButton } from '../ui';
import type { Compilation, Compiled } from './compiler';
import { simulateToken, type NewToken } from './new-token';
import { hardhatProject, mavenProject } from './projects';
import { downloadZip } from './zip';

const props = defineProps<{ contract: Compiled; compilation: Compilation }>();
const emit = defineEmits<{ deployed: [address: string, contract: Compiled] }>();

const abi = computed(() => entriesOf(props.contract.abi));
const constructor = abi.value.find(one => one.type === 'constructor'),
  inputs = constructor?.inputs ?? [];
const typed = shallowRef<Typed[]>(inputs.map(one => blank(one))),
  wei = ref(''),
  action = useAction();
// The source may be compiled again while a deployment is under way.
let sending = { ...props };
const deployment = shallowRef<{ bytecode: string; verified: Promise<unknown> }>();
const verification = useQuery(async () => deployment.value?.verified, [deployment]);

function begin(): void {
  sending = { ...props };
  deployment.value = undefined;
}

const isToken = ['decimals', 'totalSupply'].every(name => abi.value.some(one => one.name === name));

function useSimulation(parseUint: UintParser): Query<NewToken | null> {
  const data = computed(() => {
    try {
      return props.contract.bytecode + encode(inputs, valuesWith(parseUint)).slice(2);
    } catch {
      return undefined;
    }
  });
  const from = (): string | undefined => account.value?.address;
  return useQuery(async () => (isToken && data.value ? simulateToken(from(), data.value) : null), [data, from]);
}

const valuesWith = (parseUint?: UintParser): Value[] => inputs.map((one, i) => valueOf(one, typed.value[i], parseUint));
// The first simulation finds the unit, so it replaces each amount that needs the unit with 1.
const unit = useSimulation(text => {
  try {
    return wholeNumber(text);
  } catch {
    return 1n;
  }
});
const parseWithUnit = (text: string): bigint => inBaseUnits(text, unit.value ?? undefined);
const minted = useSimulation(parseWithUnit);
const values = (): Value[] => valuesWith(isToken && unit.value !== null ? parseWithUnit : undefined);

function order(): Order {
  if (props.contract.bytecode.includes('$'))
    throw new Error(
      t(
        'This contract requires library linking. Export a Hardhat project to link and deploy it.',
        '该合约需要链接含 public 函数的库：请导出 Hardhat 项目处理。',
      ),
    );
  const data = props.contract.bytecode + encode(inputs, values()).slice(2),
    file = `${props.contract.name}.hex`;
  const value = valueOf({ name: 'wei', type: 'uint256' }, wei.value || '0') as bigint;
  return {
    data,
    value,
    abi: abi.value,
    command: `echo ${data} > ${quoted(file)}\n${command('contract', 'deploy', file, ...sendOptions(value))}`,
  };
}

async function remember({ created: address }: Transaction): Promise<void> {
  const { contract, compilation } = sending;
  await callGroup('save-contract', {
    address,
    abi: contract.abi,
    label: contract.name,
    source: Object.values(compilation.sources).join('\n'),
  });
  forgetAbis();
  await readLabels();
  emit('deployed', address!, contract);
  const { version: compiler, path, input } = compilation;
  const verified = callGroup('verify-contract', { address, compiler, input, name: `${path}:${contract.name}` });
  deployment.value = { bytecode: contract.bytecode, verified: verified.finally(forgetAbis) };
}

const save = (kind: string, write: typeof hardhatProject): Promise<void> =>
  action.run(async () => {
    const { name, abi: json, bytecode } = props.contract,
      { web3, native, web3_group: first } = session.value!;
    const files = write({
      contract: name,
      abi: json,
      bytecode,
      sources: props.compilation.sources,
      compilerVersion: props.compilation.version,
      constructorArguments: JSON.parse(
        JSON.stringify(values(), (_, value) => (typeof value === 'bigint' ? String(value) : value)),
      ),
      encodedArguments: encode(inputs, values()),
      web3Url: `http://${web3}${first === group.value ? '' : `/groups/${group.value}`}`,
      nativeAddress: native ?? '',
      group: group.value,
      isSm: status.value!.is_sm,
    });
    downloadZip(`${name}-${kind}.zip`, files);
  });
</script>

<template>
  <p class="faint">{{ bytes(contract.bytecode.length / 2 - 1) }} · solc {{ compilation.version.split('+')[0] }}</p>
  <form class="stack" @submit.prevent>
    <ValueField
      v-for="(one, i) in inputs"
      :key="i"
      :parameter="one"
      :name="one.name || String(i)"
      :model-value="typed[i]"
      @update:model-value="typed = typed.with(i, $event)" />
    <p v-if="minted.value" class="wraps" data-preview>
      {{ t('Initial supply:', '初始发行量：') }}
      <strong>{{ visible(cut(formatAmount(minted.value.supply, minted.value), 120)) }}</strong>
    </p>
    <AmountHint v-if="unit.value && inputs.some(one => one.type === 'uint256')" :unit="unit.value" />
    <TextField
      v-if="constructor?.stateMutability === 'payable'"
      v-model="wei"
      :label="t('Value (wei)', '金额（wei）')"
      hint="1.5 ether" />
    <SendButton :button="t('Deploy', '部署')" :order="order" :after="remember" @begin="begin" />
  </form>
  <p v-if="deployment?.bytecode === contract.bytecode" class="faint wraps" data-verification>
    <template v-if="verification.error"
      >{{ t('The contract is deployed, but its source is not verified:', '合约已部署，但源码未验证：') }}
      {{ verification.error }}</template
    >
    <template v-else-if="verification.value">{{
      t('The source is verified, and shown on the contract’s page.', '源码已验证，可在合约页面查看。')
    }}</template>
    <template v-else>{{ t('Verifying the source…', '正在验证源码…') }}</template>
  </p>
  <div class="row">
    <NButton v-if="!status!.is_sm" size="small" @click="save('hardhat', hardhatProject)">{{
      t('Export Hardhat project', '导出 Hardhat 项目')
    }}</NButton>
    <NButton size="small" @click="save('maven', mavenProject)">{{
      t('Export Maven project', '导出 Maven 项目')
    }}</NButton>
    <NButton size="small" @click="download(`${contract.name}.json`, JSON.stringify(contract, null, 2))">{{
      t('Export ABI and bytecode', '导出 ABI 与字节码')
    }}</NButton>
  </div>
  <ErrorNote :error="action.error" />
</template>
