<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, onActivated, ref, watch } from 'vue';
import { useAction } from '../api/query';
import ErrorNote from '../components/ErrorNote.vue';
import { visible } from '../text/format';
import { introduced, t } from '../text/language';
import { NButton } from '../ui';
import {
  discardDraft,
  draft,
  headersOf,
  isDirty,
  isStale,
  keepDraft,
  refreshView,
  saveDraft,
  view,
  viewError,
} from './draft';
import FileText from './FileText.vue';
import FormSection from './FormSection.vue';
import { SECTION_KINDS } from './schema';
import SectionAdder from './SectionAdder.vue';

const isText = ref(false),
  saving = useAction();
const shownKinds = computed(() => SECTION_KINDS.filter(kind => !kind.isOptional || headersOf(kind.kind).length > 0));
const otherKinds = computed(() => SECTION_KINDS.filter(kind => !shownKinds.value.includes(kind)));
const problem = computed(() => view.value?.problem);

// Each view is built from the server's reading of the draft, so that must be current.
async function switchTo(text: boolean): Promise<void> {
  await refreshView();
  if (!text || !viewError.value) isText.value = text;
}

async function showProblem(): Promise<void> {
  if (!document.querySelector('[data-problem]')) await switchTo(true);
  requestAnimationFrame(() => document.querySelector('[data-problem]')?.scrollIntoView({ block: 'center' }));
}

// Saving empties the draft, which is not an edit.
watch(draft, () => (isDirty.value || saving.error) && saving.clear());
onActivated(refreshView);
</script>

<template>
  <div class="stack">
    <section class="panel toolbar">
      <div class="row spread">
        <div class="row">
          <NButton :type="isText ? 'default' : 'primary'" ghost :aria-pressed="!isText" @click="switchTo(false)">{{
            t('Form', '表单')
          }}</NButton>
          <NButton :type="isText ? 'primary' : 'default'" ghost :aria-pressed="isText" @click="switchTo(true)">{{
            t('Text', '文本')
          }}</NButton>
        </div>
        <div class="row">
          <span v-if="isDirty" class="tag warning" role="status">{{ t('Unsaved changes', '有未保存的修改') }}</span>
          <span v-else-if="saving.isDone" role="status">
            <span class="tag good"> {{ t('Saved', '已保存') }} </span>{{ ' '
            }}<a href="#/plan">{{ t('Review the plan', '查看计划') }}</a>
          </span>
          <NButton :disabled="!isDirty" @click="discardDraft">{{ t('Discard', '放弃修改') }}</NButton>
          <NButton
            type="primary"
            :disabled="!isDirty || isStale"
            :loading="saving.isBusy"
            @click="saving.run(saveDraft)">
            {{ t('Save', '保存') }}
          </NButton>
        </div>
      </div>
      <ErrorNote :error="saving.error || viewError" />
      <p v-if="problem" class="note" :class="problem.is_error ? 'error' : 'warning'" role="alert">
        <a v-if="problem.line" href="#/file" @click.prevent="showProblem">{{
          t(`Line ${problem.line}`, `第 ${problem.line} 行`)
        }}</a>
        {{ introduced('此处配置有问题。', visible(problem.text)) }}
      </p>
      <div v-if="isStale" class="note warning stack" role="alert">
        <p v-if="draft.text === undefined">
          {{
            t(
              'The file has changed on disk. The form shows the new version with your edits on top.',
              '磁盘上的文件已被修改。表单显示的是新版本加上您的修改。',
            )
          }}
        </p>
        <p v-else>
          {{
            t(
              'The file has changed on disk. Saving your text would replace the new version.',
              '磁盘上的文件已被修改。保存您的文本将覆盖新版本。',
            )
          }}
        </p>
        <details>
          <summary>{{ t('The version on disk', '磁盘上的版本') }}</summary>
          <pre tabindex="0">{{ visible(view?.saved_text ?? '', false) }}</pre>
        </details>
        <div>
          <NButton @click="keepDraft">{{ t('Keep my changes', '保留我的修改') }}</NButton>
        </div>
      </div>
    </section>

    <div v-if="view" class="stack" :inert="saving.isBusy">
      <FileText v-if="isText" />
      <template v-else>
        <section v-for="kind in shownKinds" :key="kind.kind" class="panel">
          <div class="row spread">
            <div>
              <h2>{{ t(...kind.title) }}</h2>
              <p v-if="kind.note" class="faint">{{ t(...kind.note) }}</p>
            </div>
            <SectionAdder v-if="kind.isNamed" :kinds="[kind]" />
          </div>
          <FormSection
            v-for="header in kind.isNamed ? headersOf(kind.kind) : [kind.kind]"
            :key="header"
            :header="header"
            :kind="kind" />
        </section>
        <section v-if="otherKinds.length" class="panel">
          <div class="row spread">
            <h2>
              {{
                otherKinds.length > 1
                  ? t('Services, channels and other organisations', '服务、通道与其他机构')
                  : t(...otherKinds[0].title)
              }}
            </h2>
            <SectionAdder :kinds="otherKinds" />
          </div>
        </section>
      </template>
    </div>
    <datalist id="common-settings"><option v-for="key in view?.settings" :key="key" :value="key" /></datalist>
  </div>
</template>

<style scoped>
.toolbar {
  position: sticky;
  top: 0;
  z-index: 2;
  gap: 8px;
  max-height: 70vh;
  padding: 10px 16px;
  overflow-y: auto;
  box-shadow: 0 2px 8px #0002;
}
</style>
