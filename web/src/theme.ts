// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Light or dark: as the system has it, until somebody chooses. style.css has the colours of all but the widgets.
import { commonDark } from 'naive-ui/es/_styles/common';
import { buttonDark } from 'naive-ui/es/button/styles';
import { inputDark } from 'naive-ui/es/input/styles';
import { computed, ref, watchEffect } from 'vue';

export const isDark = ref(
  (localStorage.getItem('theme') ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : '')) === 'dark',
);
watchEffect(() => {
  document.documentElement.dataset.theme = isDark.value ? 'dark' : 'light';
});

export function switchTheme(): void {
  isDark.value = !isDark.value;
  localStorage.setItem('theme', isDark.value ? 'dark' : 'light');
}

export const widgetTheme = computed(() =>
  isDark.value ? { name: 'dark', common: commonDark, Button: buttonDark, Input: inputDark } : null,
);

export const widgetColours = computed(() => {
  const [primary, hover, placeholder] = isDark.value
    ? ['#8ab8f0', '#a9cbf5', '#a3adbb']
    : ['#17508f', '#1f62ad', '#667080'];
  return {
    common: {
      primaryColor: primary,
      primaryColorHover: hover,
      primaryColorPressed: primary,
      primaryColorSuppl: hover,
      placeholderColor: placeholder,
      borderRadius: '6px',
      fontFamily: 'inherit',
    },
  };
});
