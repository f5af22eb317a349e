<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import { entriesOf, type Entry } from '../abi/coding';
import { call } from '../api/client';
import { command, folder, request } from '../api/equivalents';
import { may, session, status } from '../api/node';
import { useAction, useQuery } from '../api/query';
import AddressLink from '../components/AddressLink.vue';
import ApiButton from '../components/ApiButton.vue';
import ChoiceField from '../components/ChoiceField.vue';
import CutOffNote from '../components/CutOffNote.vue';
import ErrorNote from '../components/ErrorNote.vue';
import FileField from '../components/FileField.vue';
import MethodList from '../components/MethodList.vue';
import SameAs from '../components/SameAs.vue';
import { readText } from '../text/files';
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import { NButton } from '../ui';
import { compile, isPackaged, templates, type Compilation, type Compiled } from '../workbench/compiler';
import DeployForm from '../workbench/DeployForm.vue';
import FileTabs from '../workbench/FileTabs.vue';
import ProjectBar from '../workbench/ProjectBar.vue';
import SolidityEditor from '../workbench/SolidityEditor.vue';
import { addFile, addProject, file as name, files, project, text } from '../workbench/workspace';
import { sourcesInZip } from '../workbench/zip';

const compilation = shallowRef<Compilation>(),
  compiledFiles = shallowRef(new Map<string, string>());
interface Deployed {
  address: string;
  abi: Entry[];
  bytecode: string;
  startedMs: number;
}

// A development chain that was restarted may no longer have the contract.
const remembered: Deployed | undefined = history.state?.deployed;
const isGone = session.value?.is_development && remembered?.startedMs !== status.value!.started_ms;
const PROBLEMS_MAX = 50;
const deployed = shallowRef(isGone ? undefined : remembered),
  chosen = ref(''),
  notice = ref('');
// After any change to the project, the contract must be compiled again before it can be deployed.
const isCurrent = computed(
  () =>
    files.value.size === compiledFiles.value.size &&
    [...files.value].every(([file, content]) => compiledFiles.value.get(file) === content),
);
const contract = computed(() =>
  isCurrent.value ? compilation.value?.contracts.find(one => one.name === chosen.value) : undefined,
);
const problems = computed(
  () => compilation.value?.problems.toSorted((a, b) => Number(b.isError) - Number(a.isError)) ?? [],
);
const problemsHere = computed(() => problems.value.filter(one => one.file === name.value));
const outsideImports = computed(() =>
  Object.keys(compilation.value?.sources ?? {}).filter(file => !compiledFiles.value.has(file) && !isPackaged(file)),
);
watch(deployed, () => history.replaceState({ ...history.state, deployed: deployed.value }, '')); // For the Back button.
watch(project, () => {
  compilation.value = undefined;
});
watch(
  [project, name],
  () => {
    notice.value = '';
  },
  { flush: 'sync' },
);

const saved = useQuery(() => call<{ name: string }[]>('sources')),
  compiling = useAction(),
  filing = useAction();

const aboutTemplate = (file: string, source: string): string =>
  `${file.slice(0, -4)}: ${cut(new RegExp(`/// @${t('notice', 'custom:zh')} (.*)\\n(?:///.*\\n)*contract ${file.slice(0, -4)}\\b`).exec(source)?.[1] ?? '', 70)}`;
const choices = computed(() => [
  ['', '…'],
  ...(saved.value ?? []).map(one => [`saved:${one.name}`, visible(one.name)]),
  ...[...templates].map(([file, source]) => [file, aboutTemplate(file, source)]),
]);

function take(content: string, file: string): void {
  const added = addFile(file, content.replace(/\r\n?/g, '\n'));
  compilation.value = undefined;
  if (added !== file)
    notice.value = t(
      `The project already has a different ${file}, so this file was added as ${added}.`,
      `项目中已有内容不同的 ${file}，因此该文件已添加为 ${added}。`,
    );
}

async function openLocal(file: File): Promise<void> {
  if (/\.zip$/i.test(file.name)) addProject(file.name.slice(0, -4), await sourcesInZip(file));
  else take(await readText(file), file.name);
}

const open = (choice: string): Promise<void> =>
  filing.run(async () => {
    const file = choice.replace(/^saved:/, '');
    if (choice)
      take(
        file === choice ? templates.get(file)! : (await call<{ text: string }>('source', { name: file })).text,
        file,
      );
  });

// In a closed list, each arrow key would choose a file, and so add it to the project.
const showChoices = (event: Event): void => (event.target as HTMLSelectElement).showPicker();

const run = (): Promise<void> =>
  compiling.run(async () => {
    const snapshot = files.value,
      baseName = name.value.split('/').at(-1);
    const { contracts } = (compilation.value = await compile(name.value, snapshot, status.value!.is_sm));
    compiledFiles.value = snapshot;
    chosen.value = (contracts.find(one => `${one.name}.sol` === baseName) ?? contracts.at(-1))?.name ?? '';
  });

function showDeployed(address: string, { abi, bytecode }: Compiled): void {
  deployed.value = { address, abi: entriesOf(abi), bytecode, startedMs: status.value!.started_ms };
}

const isOnNode = computed(() => saved.value?.some(one => one.name === name.value));
const save = (): Promise<void> =>
  filing.run(() => call('save-source', { name: name.value, text: text.value }).then(saved.reload));
</script>

<template>
  <div class="bench">
    <section class="panel" @keydown.ctrl.s.prevent="run" @keydown.meta.s.prevent="run">
      <h2 class="unseen">{{ t('Source', '源码') }}</h2>
      <ProjectBar />
      <div class="row fields">
        <ChoiceField
          model-value=""
          :label="t('Open a template or a saved file', '打开模板或已保存的文件')"
          :choices="choices"
          @keydown.up.down.left.right.prevent="showChoices"
          @update:model-value="open" />
        <NButton type="primary" :disabled="compiling.isBusy" @click="run">{{
          compiling.isBusy ? t('Compiling…', '编译中…') : t('Compile', '编译')
        }}</NButton>
      </div>
      <p v-if="notice" class="note" role="status">{{ visible(notice) }}</p>
      <FileTabs :problems="problems" />
      <!-- Each file keeps its own editor, and so its undo history. -->
      <KeepAlive :max="20">
        <SolidityEditor :key="`${project}\n${name}`" v-model="text" :problems="problemsHere" />
      </KeepAlive>
      <ErrorNote :error="compiling.error || filing.error" />
      <div class="row fields">
        <FileField :label="t('Open local file (.sol or .zip)', '打开本地文件（.sol 或 .zip）')" :open="openLocal" />
        <template v-if="may('developer')">
          <NButton size="small" @click="save">{{ t('Save to node', '保存到节点') }}</NButton>
          <ApiButton
            v-if="isOnNode"
            method="remove-source"
            :given="{ name }"
            :button="t('Remove from node', '从节点删除')"
            :subject="name"
            @done="saved.reload" />
        </template>
      </div>
      <SameAs
        v-if="may('developer')"
        :command="command('console', folder(), 'save-source', `name=${name}`, `text=@${name}`)"
        :request="request('save-source', { name, text: '…' })" />
      <p class="faint">
        {{
          t(
            'You can import from @openzeppelin/contracts and @hanse/contracts. Deploying shares the source with this console’s users.',
            '可从 @openzeppelin/contracts 和 @hanse/contracts 导入合约。部署后，本控制台的用户均可查看源码。',
          )
        }}
        <a href="solc/LICENSE">{{ t('Compiler licence', '编译器许可证') }}</a>
      </p>
    </section>
    <div class="stack">
      <section class="panel" data-deploy>
        <h2>{{ t('Deploy', '部署') }} {{ contract?.name }}</h2>
        <p v-if="contract && outsideImports.length" class="note warning">
          {{
            t(
              'These imports are not in the project, and came from the node or the templates:',
              '以下导入不在项目中，来自节点或模板：',
            )
          }}
          {{ visible(outsideImports.join(', ')) }}
        </p>
        <ChoiceField
          v-if="contract && compilation && compilation.contracts.length > 1"
          v-model="chosen"
          :label="t('Contract', '合约')"
          :choices="compilation.contracts.map(one => [one.name, one.name])" />
        <!-- The form keeps its arguments while the source is edited. -->
        <KeepAlive :max="1">
          <DeployForm
            v-if="contract"
            :key="contract.name + JSON.stringify(contract.abi)"
            :contract="contract"
            :compilation="compilation!"
            @deployed="showDeployed" />
        </KeepAlive>
        <p v-if="!contract && compilation && isCurrent" class="faint">
          {{
            problems[0]?.isError
              ? t('Fix the errors and compile again.', '请修正错误后重新编译。')
              : t('The compiled file has no deployable contract.', '所编译的文件中没有可部署的合约。')
          }}
        </p>
        <p v-else-if="!contract" class="faint">{{ t('Compile first (Ctrl+S).', '请先编译（Ctrl+S）。') }}</p>
      </section>
      <pre
        v-for="(problem, i) in problems.slice(0, PROBLEMS_MAX)"
        :key="i"
        class="note"
        :class="problem.isError ? 'error' : 'warning'"
        tabindex="0"
        data-problem
        >{{ visible(problem.text, false) }}</pre>
      <CutOffNote :shown="PROBLEMS_MAX" :total="problems.length" />
      <section v-if="deployed" :key="deployed.address" class="panel" :data-deployed="deployed.address">
        <h2><AddressLink :address="deployed.address" is-whole /></h2>
        <p v-if="compilation && deployed.bytecode !== contract?.bytecode" class="note warning">
          {{
            t(
              'This contract was deployed from different code than the editor now shows.',
              '该合约部署时使用的代码与编辑器中的当前代码不同。',
            )
          }}
        </p>
        <MethodList :address="deployed.address" :abi="deployed.abi" />
      </section>
    </div>
  </div>
</template>

<style scoped>
.bench {
  display: grid;
  grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  align-items: start;
  gap: 16px;
}
[data-problem] {
  white-space: pre;
}
@media (max-width: 1100px) {
  .bench {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
