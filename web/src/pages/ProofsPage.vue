<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { genesisIn, Members, ProofError, type Facts } from '@hanse/verifier';
import { computed, ref } from 'vue';
import { call } from '../api/client';
import { group } from '../api/node';
import { useAction, useQuery } from '../api/query';
import ErrorNote from '../components/ErrorNote.vue';
import FileField from '../components/FileField.vue';
import TextField from '../components/TextField.vue';
import { refusalOf, sentencesOf } from '../proofs/words';
import { readFilledText } from '../text/files';
import { timeWithZone, visible } from '../text/format';
import { t } from '../text/language';

const proof = ref(''),
  given = ref(''),
  isGenesisUnread = ref(false), // A genesis file was chosen, but has not been read.
  dropping = useAction([proof]);
const groups = useQuery(() => call<{ groups: { group: string; digest?: string }[] }>('groups'));
// What the user gave; without that, the fingerprint that this node knows its group by.
const trusted = computed(() =>
  isGenesisUnread.value
    ? undefined
    : given.value.trim() || groups.value?.groups.find(one => one.group === group.value)?.digest,
);

function trust(text: string): void {
  given.value = text;
  isGenesisUnread.value = false;
}

const outcome = computed((): { facts?: Facts; members?: Members; refusal?: ProofError } => {
  if (!proof.value.trim() || !trusted.value) return {};
  try {
    const fingerprint = /^(?:0x)?([\da-f\s]+)\.?$/i.exec(trusted.value)?.[1];
    const members = new Members(fingerprint ? genesisIn(proof.value, fingerprint) : trusted.value);
    return { facts: members.verify(proof.value), members };
  } catch (error) {
    if (error instanceof ProofError) return { refusal: error };
    throw error;
  }
});

// The old proof goes first, so that its result does not stand beside a file that cannot be read.
function drop(event: DragEvent): void {
  const [file] = event.dataTransfer?.files ?? [];
  if (!file) return;
  event.preventDefault();
  proof.value = '';
  void dropping.run(async () => {
    proof.value = await readFilledText(file);
  });
}
</script>

<template>
  <div class="stack">
    <section class="panel" @dragover.prevent @drop="drop">
      <h2>{{ t('Proof', '证明') }}</h2>
      <p class="faint">
        {{
          t(
            'Drop a file created by “hanse proof make” here. It is verified in your browser and is not uploaded.',
            '将“hanse proof make”生成的文件拖到此处。验证在浏览器本地进行，文件不会上传。',
          )
        }}
      </p>
      <FileField :label="t('Proof file', '证明文件')" :take="text => (proof = text)" @change.capture="proof = ''" />
      <TextField v-model="proof" type="textarea" :label="t('Or paste the proof', '或粘贴证明内容')" />
      <ErrorNote :error="dropping.error" />
    </section>
    <section class="panel">
      <h2>{{ t('Trusted genesis', '可信创世配置') }}</h2>
      <p class="faint">
        {{
          t(
            `If you leave this empty, you trust this node to supply the genesis of ${group}. Always get a genesis from the group's members, never from the sender of the proof.`,
            `留空表示信任本节点提供的 ${group} 创世配置。请向群组成员获取创世配置，切勿使用证明提供方给出的配置。`,
          )
        }}
      </p>
      <FileField :label="t('Genesis file', '创世配置文件')" :take="trust" @change.capture="isGenesisUnread = true" />
      <TextField
        :model-value="given"
        @update:model-value="trust"
        type="textarea"
        :label="t('Or paste the genesis or its 40-digit fingerprint', '或粘贴创世配置或其 40 位指纹')" />
      <ErrorNote
        v-if="!trusted && !isGenesisUnread"
        :error="
          groups.error ||
          (groups.value
            ? t(
                'This node does not have the genesis for this group. Provide it here.',
                '本节点没有该群组的创世配置，请在此提供。',
              )
            : '')
        " />
    </section>
    <div aria-live="polite">
      <ErrorNote v-if="outcome.refusal" :error="`${refusalOf(outcome.refusal.rule)} (${outcome.refusal.reason})`" />
      <section v-if="outcome.facts && outcome.members" class="panel">
        <h2>{{ t('Proof verified', '验证通过') }}</h2>
        <div class="note good">
          <p v-for="(sentence, at) in sentencesOf(outcome.facts)" :key="at">{{ sentence }}</p>
        </div>
        <dl class="facts">
          <dt>{{ t('Chain and group', '链与群组') }}</dt>
          <dd>{{ visible(outcome.facts.chain) }} · {{ visible(outcome.facts.group) }}</dd>
          <dt>{{ t('Genesis fingerprint', '创世配置指纹') }}</dt>
          <dd class="mono">{{ outcome.facts.fingerprint }}</dd>
          <dt>{{ t('Trusted genesis', '可信创世配置') }}</dt>
          <dd data-trusted>
            {{
              given.trim()
                ? t('The one that you provided', '由您提供')
                : t('This node’s, because you provided none', '由本节点提供（您未提供）')
            }}
          </dd>
          <dt>{{ t('Block', '区块') }}</dt>
          <dd>
            {{ outcome.facts.block.number }} · <span class="mono">{{ outcome.facts.block.hash }}</span>
          </dd>
          <dt>{{ t('Timestamp (set by the proposer)', '时间戳（由出块节点提供）') }}</dt>
          <dd>{{ timeWithZone(outcome.facts.block.time_ms) }}</dd>
          <dt>{{ t('Earlier membership or setting changes', '此前的成员或配置变更次数') }}</dt>
          <dd>{{ outcome.facts.epoch }}</dd>
          <template v-if="outcome.facts.block.signers.length">
            <dt>
              {{ t('Signed by', '签名节点') }} ({{ outcome.facts.block.signers.length }}/{{
                outcome.members.sealers.length
              }})
            </dt>
            <dd>
              <p v-for="id in outcome.facts.block.signers" :key="id" class="mono">{{ id }}</p>
            </dd>
          </template>
          <template v-else>
            <dt>{{ t('Source', '来源') }}</dt>
            <dd>
              {{ t('Imported from the old chain; the genesis commits to it', '从原链导入，由创世配置中的哈希确定') }}
            </dd>
          </template>
        </dl>
        <p class="faint">
          {{
            t(
              'A proof applies to one block, which may not be the latest.',
              '证明仅针对单个区块，该区块不一定是最新区块。',
            )
          }}
        </p>
        <p v-if="outcome.members.isRaft" class="note warning">
          {{
            t(
              'The group runs Raft, so this proof assumes that all its sealers are honest.',
              '该群组使用 Raft，其前提是所有共识节点均不作恶。',
            )
          }}
        </p>
      </section>
    </div>
  </div>
</template>
