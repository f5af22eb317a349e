// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The addresses of a channel's pages. A transaction is addressed by position, because its ID may be empty or repeated.
import { link } from '../api/node';

export const channelLink = (channel: string): string => link(`channels?channel=${encodeURIComponent(channel)}`);
export const blockLink = (channel: string, block: number): string =>
  link(`channel/${encodeURIComponent(channel)}/block/${block}`);
export const transactionLink = (channel: string, at: { block: number; index: number }): string =>
  `${blockLink(channel, at.block)}/${at.index}`;
