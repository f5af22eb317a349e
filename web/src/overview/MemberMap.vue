<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { computed } from 'vue';
import { isAnswering, isCurrent } from '../api/node';
import type { Member, Status } from '../api/types';
import { count, visible } from '../text/format';
import { t } from '../text/language';
import { word } from '../text/words';
import { byOrganisation, onlineWeight } from './tolerance';

const props = defineProps<{ status: Status }>();
const LAG_MAX = 20; // Status messages of a busy chain are always a few blocks old.
const highest = computed(() => Math.max(...props.status.members.map(one => one.number ?? 0)));
const organisations = computed(() => byOrganisation(props.status.members));
const spareWeight = computed(() => onlineWeight(props.status.members) - props.status.quorum);

function stateOf({ number }: Member): { level: string; text: string } {
  if (isAnswering.value && number === null) return { level: 'error', text: t('not connected', '未连接') };
  if (!isCurrent.value || number === null) return { level: 'warning', text: t('unknown', '未知') };
  const lag = highest.value - number;
  return lag > LAG_MAX
    ? { level: 'warning', text: t(`${count(lag)} blocks behind`, `落后 ${count(lag)} 个区块`) }
    : { level: 'good', text: `${t('block', '块高')} ${count(number)}` };
}
</script>

<template>
  <div class="map">
    <div
      v-for="[name, members] in organisations"
      :key="name"
      :class="{ organisation: name }"
      :style="{ flexGrow: members.length }"
      :data-organisation="name">
      <h3 v-if="name" class="wraps">
        {{ visible(name) }}
        <span v-if="spareWeight >= 0 && onlineWeight(members) > spareWeight" class="tag warning">{{
          t('needed for quorum', '法定权重依赖该机构')
        }}</span>
      </h3>
      <div class="map">
        <div v-for="one in members" :key="one.id" class="member" :class="{ leader: one.is_leader }" :title="one.id">
          <p class="wraps">
            <span class="dot" :class="stateOf(one).level" />{{ ' '
            }}<strong> {{ visible(one.name.slice(name ? name.length + 1 : 0)) }} </strong>{{ ' '
            }}<span v-if="one.is_self" class="faint">({{ word('own') }})</span>
          </p>
          <p :class="one.number === null ? 'bad' : 'faint'">
            {{ one.is_leader ? t('leader', '主节点') : word(one.role) }}{{ one.weight > 1 ? ` ×${one.weight}` : '' }} ·
            {{ stateOf(one).text }}
          </p>
        </div>
      </div>
    </div>
  </div>
</template>

<style scoped>
.map {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
.organisation {
  display: grid;
  gap: 6px;
  padding: 8px;
  border-radius: 10px;
  background: var(--inset);
}
.member {
  flex: 1 1 auto;
  width: 180px;
  padding: 8px 12px;
  border: 1px solid var(--line);
  border-radius: 8px;
  background: var(--panel);
}
.leader {
  border-color: var(--link);
  box-shadow: 0 0 0 1px var(--link);
}
.dot {
  display: inline-block;
  width: 9px;
  height: 9px;
  border-radius: 50%;
  background: var(--good);
}
.dot.warning {
  background: var(--warning);
}
.dot.error {
  background: var(--bad);
}
</style>
