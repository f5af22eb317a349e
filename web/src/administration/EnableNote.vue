<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<script setup lang="ts">
import { command, folder } from '../api/equivalents';
import { session } from '../api/node';
import { t } from '../text/language';

const directory = folder();
</script>

<template>
  <div v-if="session?.is_development" class="note stack">
    <p>
      {{
        t(
          'A development chain does not run administrative tasks. To try them, create a chain:',
          '开发链不支持运维任务。如需试用，请创建一条链：',
        )
      }}
    </p>
    <pre tabindex="0">{{ command('chain', 'new', 'DIR', '--console', 'admin', '--console-organisation') }}</pre>
  </div>
  <div v-else class="note stack">
    <p>
      {{
        t(
          "Tasks that use your organisation's keys or change access are turned off. Their forms still give you the command to run, with DIR as your chain or organisation directory.",
          '使用机构密钥或修改访问权限的任务尚未启用。表单仍会生成可执行的命令，其中 DIR 为链目录或机构目录。',
        )
      }}
    </p>
    <p>
      {{
        t(
          `To let every console administrator run them, add this setting to config.ini in ${directory} and restart the node:`,
          `如需允许所有控制台管理员执行，请在 ${directory} 的 config.ini 中添加以下配置并重启节点：`,
        )
      }}
    </p>
    <pre tabindex="0">{{ '[console]\norganisation = DIR' }}</pre>
  </div>
</template>
