<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { ref } from 'vue';
import { may, session } from '../api/node';
import IntegrityPanel from '../audit/IntegrityPanel.vue';
import SearchPanel from '../audit/SearchPanel.vue';
import ChoiceField from '../components/ChoiceField.vue';
import { t } from '../text/language';

const process = ref(''),
  services = ref<string[]>([]);
const searchCount = ref(0); // Each search verifies the log again.
</script>

<template>
  <p v-if="!may('admin')" class="note">
    {{ t('Viewing the audit log requires the administrator role.', '查看审计日志需要管理员角色。') }}
  </p>
  <div v-else class="stack">
    <section v-if="services.length || session?.is_site" class="panel">
      <p>
        {{
          t(
            'The node and each of its RPC services keep separate logs. Review them all; services on other machines are not listed here.',
            '节点及其每个 RPC 服务各有独立的日志，请逐一查看。其他机器上的服务不在此列出。',
          )
        }}
      </p>
      <ChoiceField
        v-model="process"
        :label="t('Log of', '日志来源')"
        :choices="[['', session!.node!], ...services.map(name => [name, name])]" />
    </section>
    <IntegrityPanel
      :key="`integrity ${process}`"
      :process="process || undefined"
      :version="searchCount"
      @services="services = $event" />
    <SearchPanel :key="`search ${process}`" :process="process || undefined" @search="searchCount++" />
  </div>
</template>
