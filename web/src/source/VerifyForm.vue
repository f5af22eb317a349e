<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, reactive, shallowRef } from 'vue';
import { home } from '../api/client';
import { command, folder, request } from '../api/equivalents';
import { callGroup, group, status } from '../api/node';
import { useAction, useQuery } from '../api/query';
import ChoiceField from '../components/ChoiceField.vue';
import CopyButton from '../components/CopyButton.vue';
import ErrorNote from '../components/ErrorNote.vue';
import FileField from '../components/FileField.vue';
import SameAs from '../components/SameAs.vue';
import TextField from '../components/TextField.vue';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { verifyFile, type Verdict } from './attempts';

const props = defineProps<{ address: string }>();
const emit = defineEmits<{ verified: [] }>();
const EVM_VERSIONS = ['osaka', 'prague', 'cancun', 'shanghai', 'paris', 'london', 'berlin', 'istanbul'];
const form = reactive({ name: '', compiler: '', runs: '', evmVersion: '' }),
  action = useAction();
const file = shallowRef<{ name: string; text: string; input?: unknown }>();
const compilers = useQuery(async () => {
  const versions = await callGroup<string[]>('compilers');
  form.compiler ||= versions[0] ?? '';
  return versions;
});

// Hardhat's and Foundry's build-info files contain the standard input.
function take(text: string, name: string): void {
  const json = text.trimStart().startsWith('{') ? JSON.parse(text) : undefined;
  file.value = { name, text, input: json?.input ?? json };
  if (compilers.value?.includes(json?.solcVersion)) form.compiler = json.solcVersion;
}

const given = computed(() => ({
  group: group.value,
  address: props.address,
  name: form.name.trim() || '*',
  compiler: form.compiler,
}));
const submit = (input: unknown): Promise<Verdict> => callGroup('verify-contract', { ...given.value, input });
const verify = (): Promise<void> =>
  action.run(async () => {
    if (!file.value) throw new Error(t('Choose a source file first.', '请先选择源码文件。'));
    const { name, text, input } = file.value,
      runs = form.runs.replace(/[\s,_]/g, '');
    if (!/^\d{0,10}$/.test(runs)) throw new Error(t('Optimiser runs must be a whole number.', '优化次数必须为整数。'));
    const { is_saved: isSaved } = await (input ? submit(input) : verifyFile(name, text, runs, form.evmVersion, submit));
    if (!isSaved)
      throw new Error(
        t(
          'This source matches no better than the one that is already verified.',
          '该源码的匹配程度不高于已验证的源码。',
        ),
      );
    emit('verified');
  });

const url = `${home.href}groups/${group.value}`;
const recipes = computed(() => [
  `forge verify-contract ${props.address} NAME --chain ${status.value!.chain_id} --verifier custom --verifier-url ${url}/api --verifier-api-key local`,
  `etherscan: {\n  apiKey: { hanse: 'local' },\n  customChains: [{ network: 'hanse', chainId: ${status.value!.chain_id}, urls: { apiURL: '${url}/api', browserURL: '${url}' } }],\n},`,
]);
</script>

<template>
  <form class="stack" data-verify @submit.prevent="verify">
    <h3>{{ t('Verify the source', '验证源码') }}</h3>
    <p class="faint">
      {{
        t(
          'The node compiles the source and compares it with the deployed code. All console users can read a verified source. For several files or viaIR, upload JSON.',
          '节点将编译源码并与链上代码比对。所有控制台用户均可查看已验证的源码。多文件或 viaIR 请上传 JSON。',
        )
      }}
    </p>
    <FileField
      :label="
        t('Solidity file, standard JSON input or build-info file', 'Solidity 文件、标准 JSON 输入或 build-info 文件')
      "
      :take="take" />
    <p v-if="file" class="mono wraps">{{ visible(file.name) }}</p>
    <p v-if="compilers.value?.length === 0" class="note warning">
      {{
        t(
          'No compiler for this group is installed in the node’s [console] compilers directory.',
          '节点的 [console] compilers 目录中没有适用于本群组的编译器。',
        )
      }}
    </p>
    <div class="row fields">
      <TextField v-model="form.name" :label="t('Contract name', '合约名称')" :hint="t('Detect', '自动检测')" />
      <ChoiceField v-model="form.compiler" :label="t('Compiler', '编译器')" :choices="compilers.value ?? []" />
      <template v-if="!file?.input">
        <TextField
          v-model="form.runs"
          :label="t('Optimiser runs', '优化次数')"
          :hint="t('Try off and 200', '尝试关闭和 200')" />
        <ChoiceField
          v-model="form.evmVersion"
          :label="t('EVM version', 'EVM 版本')"
          :choices="[['', t('Try common ones', '尝试常用版本')], ...EVM_VERSIONS]" />
      </template>
      <NButton type="primary" attr-type="submit" :disabled="action.isBusy">{{
        action.isBusy ? t('Compiling…', '编译中…') : t('Verify', '验证')
      }}</NButton>
    </div>
    <ErrorNote :error="action.error || compilers.error" />
    <details v-if="!status!.is_sm">
      <summary class="faint">{{ t('Verify with Foundry or Hardhat', '使用 Foundry 或 Hardhat 验证') }}</summary>
      <div class="stack">
        <p>
          {{
            t(
              'If this console requires a login, replace “local” with a login token. In Hardhat 2, keep apiKey an object: a plain string sends your source to etherscan.io.',
              '如控制台需要登录，请将“local”替换为登录令牌。在 Hardhat 2 中 apiKey 必须为对象：使用字符串会把源码发送到 etherscan.io。',
            )
          }}
        </p>
        <p>
          {{
            t(
              'Offline, forge also needs its compiler in ~/.svm, and options such as',
              '离线时，forge 还需要~/.svm 中的编译器，以及类似如下的选项：',
            )
          }}
          <code>--compilation-profile default --compiler-version 0.8.37+commit.f401782d</code>
        </p>
        <div v-for="recipe in recipes" :key="recipe">
          <pre tabindex="0" data-recipe>{{ recipe }}</pre>
          <CopyButton :text="recipe" />
        </div>
      </div>
    </details>
    <SameAs
      :command="
        command(
          'console',
          folder(),
          'verify-contract',
          ...Object.entries(given).map(pair => pair.join('=')),
          'input=@input.json',
        )
      "
      :request="request('verify-contract', { ...given, input: '…' })" />
  </form>
</template>
