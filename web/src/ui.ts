// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The widgets that the page uses, each from its own folder: the whole library takes the build four times as long.
export { NButton } from 'naive-ui/es/button';
export { NConfigProvider } from 'naive-ui/es/config-provider';
export { NInput } from 'naive-ui/es/input';
export { NModal } from 'naive-ui/es/modal';
