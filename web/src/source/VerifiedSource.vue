<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { decodeOutput, entriesOf } from '../abi/coding';
import { callGroup } from '../api/node';
import { useQuery } from '../api/query';
import type { Match } from '../api/types';
import AddressLink from '../components/AddressLink.vue';
import ChoiceField from '../components/ChoiceField.vue';
import ErrorNote from '../components/ErrorNote.vue';
import TimeStamp from '../components/TimeStamp.vue';
import ValueList from '../components/ValueList.vue';
import { download } from '../text/files';
import { visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import SolidityEditor from '../workbench/SolidityEditor.vue';

interface Source {
  name: string;
  path: string;
  match: Match;
  compiler: string;
  abi: string;
  constructor_arguments: string | null;
  at_ms: number;
  settings: { optimizer?: { enabled?: boolean; runs?: number }; evmVersion?: string; viaIR?: boolean };
  libraries: Record<string, string>;
  sources: Record<string, { content: string }>;
}

const props = defineProps<{ address: string }>();
const found = useQuery(() => callGroup<Source | null>('verified-source', { address: props.address }));
const source = computed(() => found.value),
  chosen = ref<string>(),
  path = computed(() => chosen.value ?? source.value!.path);
const text = computed(() => visible(source.value!.sources[path.value].content.replace(/\r\n?/g, '\n'), false));
const constructorValues = computed(() => {
  const { abi, constructor_arguments: encoded } = source.value!,
    entry = entriesOf(JSON.parse(abi)).find(one => one.type === 'constructor');
  return entry && encoded ? decodeOutput({ ...entry, outputs: entry.inputs }, encoded, false) : [];
});
const saveInput = ({ name, sources, settings }: Source): void =>
  download(
    `${name}.input.json`,
    JSON.stringify(
      { language: 'Solidity', sources, settings: { ...settings, outputSelection: { '*': { '*': ['*'] } } } },
      null,
      2,
    ),
  );
</script>

<template>
  <ErrorNote :error="found.error" />
  <div v-if="source" class="stack" data-source>
    <p v-if="source.match === 'exact'" class="note good">
      {{
        t(
          'Exact match: this source compiles to exactly the deployed code, including its metadata hash.',
          '完全匹配：本节点编译以下源码，得到的代码及元数据哈希与链上一致。',
        )
      }}
    </p>
    <p v-else class="note warning">
      {{
        t(
          'Partial match: the source compiles to the deployed code, but its comments, names, file paths or compiler settings may differ from the original.',
          '部分匹配：源码的编译结果与链上代码一致，但注释、名称、文件路径或编译设置可能与原始源码不同。',
        )
      }}
    </p>
    <p v-if="source.constructor_arguments === null" class="note warning">
      {{
        t(
          'The constructor is not verified, because the creation code differs or is unavailable, as it is for contracts that a factory created. The initial state and immutables may differ from the source.',
          '创建代码不一致或不可用（如由工厂合约创建），因此构造函数未经验证。初始状态和 immutable 变量可能与源码不符。',
        )
      }}
    </p>
    <dl class="facts">
      <dt>{{ t('Contract', '合约') }}</dt>
      <dd>{{ source.name }}</dd>
      <dt>{{ t('Compiler', '编译器') }}</dt>
      <dd>
        solc {{ source.compiler }} · EVM {{ source.settings.evmVersion ?? t('default', '默认')
        }}{{ source.settings.viaIR ? ' · via IR' : '' }}
      </dd>
      <dt>{{ t('Optimiser runs', '优化次数') }}</dt>
      <dd>{{ source.settings.optimizer?.enabled ? (source.settings.optimizer.runs ?? 200) : t('off', '关闭') }}</dd>
      <dt>{{ t('Verified', '验证时间') }}</dt>
      <dd><TimeStamp :ms="source.at_ms" /></dd>
    </dl>
    <template v-if="constructorValues.length">
      <h3>{{ t('Constructor arguments', '构造函数参数') }}</h3>
      <ValueList :values="constructorValues" />
    </template>
    <div v-if="Object.keys(source.libraries).length" class="note warning">
      <p>
        {{
          t(
            'This verification does not cover the linked libraries. Check each of them:',
            '本次验证不包含所链接的库，请逐一核对：',
          )
        }}
      </p>
      <p v-for="(library, name) in source.libraries" :key="name">
        {{ visible(name) }} <AddressLink :address="library" is-whole />
      </p>
    </div>
    <div class="row fields">
      <ChoiceField
        :model-value="path"
        :label="t('File', '文件')"
        :choices="Object.keys(source.sources).map(one => [one, visible(one)])"
        @update:model-value="chosen = $event" />
      <NButton @click="saveInput(source)">{{ t('Download sources', '下载源码') }}</NButton>
      <NButton @click="download(`${source.name}.abi.json`, source.abi)">{{ t('Download ABI', '下载 ABI') }}</NButton>
    </div>
    <SolidityEditor :key="path" :model-value="text" :problems="[]" is-read-only />
  </div>
</template>
