<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { hexlify } from 'ethers/utils';
import { computed, ref, shallowRef } from 'vue';
import { RouterLink } from 'vue-router';
import { parseAbi, type Entry } from '../abi/coding';
import { call } from '../api/client';
import { command, request } from '../api/equivalents';
import { link, setting } from '../api/node';
import type { WasmKind } from '../api/types';
import AddressLink from '../components/AddressLink.vue';
import ErrorNote from '../components/ErrorNote.vue';
import FileField from '../components/FileField.vue';
import MethodList from '../components/MethodList.vue';
import SameAs from '../components/SameAs.vue';
import TextField from '../components/TextField.vue';
import WasmTag from '../components/WasmTag.vue';
import { readBytes } from '../text/files';
import { bytes, count, messageOf, visible } from '../text/format';
import { t } from '../text/language';
import WasmDeployForm from '../wasm/WasmDeployForm.vue';

interface Summary {
  kind: WasmKind;
  functions: number;
  initial_pages: number;
  load_gas: number;
  deploy_gas: number;
}

const PAGE_SIZE = 65_536;
const checked = shallowRef<Summary & { file: File; module: string }>();
const deployed = shallowRef<{ address: string; abi: Entry[] }>();
const abiJson = ref(''),
  abiFile = ref('abi.json');

async function checkModule(file: File): Promise<void> {
  checked.value = undefined;
  const module = hexlify(await readBytes(file));
  checked.value = { ...(await call<Summary>('check-wasm', { module })), file, module };
}

function importAbi(text: string, name: string): void {
  abiJson.value = text;
  abiFile.value = name;
}

const abi = computed(() => {
  try {
    return { list: abiJson.value.trim() ? parseAbi(abiJson.value) : [], error: '' };
  } catch (error) {
    return { list: [], error: `ABI: ${messageOf(error)}` };
  }
});
</script>

<template>
  <div class="columns">
    <section class="panel" data-module>
      <h2>{{ t('Module', '模块') }}</h2>
      <FileField
        :label="t('Stylus or Liquid contract (.wasm)', 'Stylus 或 Liquid 合约（.wasm）')"
        :open="checkModule" />
      <template v-if="checked">
        <p class="note good" role="status">
          {{ visible(checked.file.name) }} {{ t('is a valid module.', '已通过检查。') }}
        </p>
        <dl class="facts">
          <dt>{{ t('Type', '类型') }}</dt>
          <dd><WasmTag :kind="checked.kind" /></dd>
          <dt>{{ t('Size', '大小') }}</dt>
          <dd>{{ bytes(checked.file.size) }}</dd>
          <dt>{{ t('Functions', '函数数量') }}</dt>
          <dd>{{ count(checked.functions) }}</dd>
          <dt>{{ t('Initial memory', '初始内存') }}</dt>
          <dd>{{ bytes(checked.initial_pages * PAGE_SIZE) }}</dd>
          <dt>{{ t('Gas to store', '存储 Gas') }}</dt>
          <dd>{{ count(checked.deploy_gas) }}</dd>
          <dt>{{ t('Gas to load', '加载 Gas') }}</dt>
          <dd>
            {{ count(checked.load_gas) }} <span class="faint">· {{ t('once per transaction', '每笔交易一次') }}</span>
          </dd>
        </dl>
        <SameAs
          :command="command('contract', 'check', checked.file.name)"
          :request="request('check-wasm', { module: '0x…' })" />
      </template>
      <h2 class="item">ABI</h2>
      <FileField :label="t('Import ABI', '导入 ABI')" :take="importAbi" />
      <TextField v-model="abiJson" :label="t('ABI (JSON)', 'ABI（JSON）')" type="textarea" />
      <ErrorNote :error="abi.error" />
    </section>
    <div class="stack">
      <section class="panel" data-deploy>
        <h2>{{ t('Deploy', '部署') }}</h2>
        <p v-if="setting('feature_wasm') !== '1'" class="note warning">
          {{ t('WebAssembly contracts are not enabled in this group.', '本群组尚未启用 WebAssembly 合约。') }}
          <RouterLink :to="link('settings')">{{ t('Set feature_wasm to 1', '将 feature_wasm 设为 1') }}</RouterLink>
        </p>
        <p v-else-if="!checked" class="faint">{{ t('Choose a module first.', '请先选择模块。') }}</p>
        <p v-else-if="abi.error || (checked.kind === 'liquid' && !abi.list.length)" class="faint">
          {{ t('Add a valid ABI first.', '请先提供有效的 ABI。') }}
        </p>
        <WasmDeployForm
          v-else
          :key="abiJson"
          :contract="{ ...checked, abi: abi.list }"
          :module-file="checked.file.name"
          :abi-file="abiFile"
          @deployed="deployed = $event" />
      </section>
      <section v-if="deployed" :key="deployed.address" class="panel" :data-deployed="deployed.address">
        <h2><AddressLink :address="deployed.address" is-whole /></h2>
        <MethodList v-bind="deployed" />
      </section>
    </div>
  </div>
</template>
