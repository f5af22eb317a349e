<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed, ref } from 'vue';
import { count, cut, visible } from '../text/format';
import { t } from '../text/language';
import { ITEM_HEIGHT, layOut, WIDTH, type Frame } from './layout';
import type { Link, Observed, Process } from './types';
import { term, toneOf } from './words';

const props = defineProps<{ observed: Observed }>();

const layout = computed(() => layOut(props.observed));
const pointed = ref('');
const isDimmed = (link: Link): boolean =>
  pointed.value !== '' && link.from !== pointed.value && link.to !== pointed.value;

function describeProcess({ name, kind, state, version, groups }: Process) {
  const group = groups.find(one => !one.error);
  const role = group?.role && group.role !== 'none' ? group.role : kind;
  const facts = [
    term(role),
    group?.leads && t('leader', '主节点'),
    group && `${t('block', '块高')} ${count(group.block)}`,
    version.split('+')[0],
  ];
  return { title: name, state, facts: facts.filter(Boolean).join(' · ') };
}

// All that is known of another organisation's node is whether one of our processes has a session with it.
function describeForeign(name: string) {
  const { links, foreign_nodes: nodes } = props.observed.topology;
  const state = ['up', 'down'].find(one => links.some(link => link.to === name && link.state === one)) ?? 'unknown';
  return {
    title: name.slice(name.indexOf('/') + 1),
    state,
    facts: term(nodes.find(node => node.name === name)?.role ?? ''),
  };
}

const items = computed(() =>
  layout.value.items.map(item => {
    const process = props.observed.status.processes.find(one => one.name === item.name);
    return { ...item, ...(process ? describeProcess(process) : describeForeign(item.name)) };
  }),
);

const titleOf = (frame: Frame): string => frame.name || t('Other members', '其他成员');
const noteOf = (frame: Frame): string =>
  ({ zone: t('zone', '故障域'), organisation: t('other organisation', '其他机构'), host: frame.note })[frame.type];
</script>

<template>
  <div class="scrolls" tabindex="0" role="group" :aria-label="t('Topology', '拓扑')">
    <svg :viewBox="`0 0 ${WIDTH} ${layout.height}`">
      <g
        v-for="frame in layout.frames"
        :key="frame.type + frame.name"
        :class="frame.type"
        :transform="`translate(${frame.x} ${frame.y})`">
        <title>{{ visible(`${titleOf(frame)} ${noteOf(frame)}`) }}</title>
        <rect :width="frame.width" :height="frame.height" rx="10" />
        <text x="12" y="20" class="name">{{ cut(visible(titleOf(frame)), 18) }}</text>
        <text :x="frame.width - 12" y="20" text-anchor="end" class="fact">{{ cut(visible(noteOf(frame)), 22) }}</text>
      </g>
      <path
        v-for="link in layout.paths"
        :key="`${link.from} ${link.to} ${link.p2p}`"
        :d="link.path"
        class="link"
        :class="[link.state, { site: !link.p2p, dimmed: isDimmed(link) }]"
        :data-link="`${link.from} ${link.to}`">
        <title>{{ visible(`${link.from} – ${link.to}: ${term(link.state)}`) }}</title>
      </path>
      <g
        v-for="item in items"
        :key="item.name"
        class="process"
        :data-tone="toneOf(item.state)"
        :data-process="item.name"
        :data-state="item.state"
        :transform="`translate(${item.x} ${item.y})`"
        @pointerenter="pointed = item.name"
        @pointerleave="pointed = ''">
        <title>{{ visible(`${item.name}: ${item.facts}`) }}</title>
        <rect :width="item.width" :height="ITEM_HEIGHT" rx="7" />
        <circle cx="16" cy="16" r="4.5" />
        <text x="28" y="21" class="name">{{ cut(visible(item.title), 20) }}</text>
        <text :x="item.width - 10" y="21" text-anchor="end" class="state">{{ term(item.state) }}</text>
        <text x="28" y="38" class="fact">{{ cut(visible(item.facts), 42) }}</text>
      </g>
    </svg>
  </div>
  <p class="faint sideways">{{ t('Scroll sideways to see the whole picture.', '左右滑动可查看完整拓扑。') }}</p>
  <p class="row legend faint">
    <span
      v-for="[style, label] in [
        ['up', t('P2P session', 'P2P 连接')],
        ['up site', t('service to its node', '服务到节点的连接')],
        ['down', term('down')],
        ['unknown', t('not observed', '未观测')],
      ]"
      :key="style">
      <svg width="28" height="8" aria-hidden="true"><path d="M 0 4 H 28" class="link" :class="style" /></svg>
      {{ label }}
    </span>
  </p>
</template>

<style scoped>
@media (min-width: 800px) {
  .sideways {
    display: none;
  }
}
.scrolls > svg {
  display: block;
  width: 100%;
  min-width: 760px;
  max-width: 1100px;
  margin: auto;
}
text {
  fill: var(--text);
}
.name {
  font-size: 13.5px;
  font-weight: 600;
}
.fact {
  fill: var(--faint);
  font-size: 12px;
}
.state {
  fill: var(--tone);
  font-size: 12px;
}
rect {
  stroke: var(--line);
}
.zone rect {
  fill: none;
  stroke: var(--faint);
  stroke-dasharray: 4 4;
  stroke-opacity: 0.6;
}
.host rect {
  fill: var(--inset);
}
.organisation rect {
  fill: var(--ground);
}
.process {
  --tone: var(--faint);
}
.process[data-tone='good'] {
  --tone: var(--good);
}
.process[data-tone='warning'] {
  --tone: var(--warning);
}
.process[data-tone='error'] {
  --tone: var(--bad);
}
.process rect {
  fill: var(--panel);
}
.process:is(:hover, [data-tone='warning'], [data-tone='error']) rect {
  stroke: var(--tone);
}
.process circle {
  fill: var(--tone);
}
.link {
  fill: none;
  stroke: var(--faint);
  stroke-width: 1.6;
}
.link.up {
  stroke: var(--good);
}
.link.up.site {
  stroke: var(--link);
}
.link.down {
  stroke: var(--bad);
  stroke-width: 2;
  stroke-dasharray: 7 5;
}
.link.unknown,
.link.planned {
  stroke-dasharray: 2 4;
}
.link.dimmed {
  opacity: 0.15;
}
.legend {
  justify-content: center;
  gap: 4px 20px;
  font-size: 12.5px;
}
</style>
