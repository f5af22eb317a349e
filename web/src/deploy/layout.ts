// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lays out the topology in two columns of zones, hosts and processes. P2P links run through the gap between the
// columns, and links within a site run outside them, so no link ever crosses a label.
import type { Link, Observed } from './types';

export const WIDTH = 1000,
  ITEM_HEIGHT = 48;
const COLUMN_WIDTH = 330,
  MARGIN = 44,
  PADDING = 10,
  TITLE_HEIGHT = 30,
  GAP = 8,
  BLOCK_GAP = 18;

export interface Frame {
  type: 'zone' | 'host' | 'organisation';
  name: string;
  note: string;
  x: number;
  y: number;
  width: number;
  height: number;
}
export interface Item {
  name: string;
  x: number;
  y: number;
  width: number;
  column: number;
}
export interface Layout {
  height: number;
  frames: Frame[];
  items: Item[];
  paths: (Link & { path: string })[];
}

/** A frame before it is placed. A string stands for a process or a foreign node. */
interface Box {
  type: Frame['type'];
  name: string;
  note: string;
  children: (Box | string)[];
}

function heightOf(box: Box | string): number {
  if (typeof box === 'string') return ITEM_HEIGHT;
  return box.children.reduce((sum, child) => sum + heightOf(child) + GAP, TITLE_HEIGHT + PADDING - GAP);
}
const columnHeight = (boxes: Box[]): number => boxes.reduce((sum, box) => sum + heightOf(box) + BLOCK_GAP, 0);

function addToGroup(boxes: Box[], type: Frame['type'], name: string, child: Box | string): void {
  const group = boxes.find(box => box.type === type && box.name === name);
  if (group) group.children.push(child);
  else boxes.push({ type, name, note: '', children: [child] });
}

function makeColumns({ status, topology }: Observed): Box[][] {
  const own: Box[] = [],
    foreign: Box[] = [];
  for (const { name, address, zone } of topology.hosts) {
    const children = status.processes.filter(process => process.host === name).map(process => process.name);
    const host: Box = { type: 'host', name, note: address, children };
    if (zone) addToGroup(own, 'zone', zone, host);
    else own.push(host);
  }
  for (const node of topology.foreign_nodes) addToGroup(foreign, 'organisation', node.organisation, node.name);
  if (foreign.length > 0) return [own, foreign];
  const splits = own.map((_, i) => [own.slice(0, own.length - i), own.slice(own.length - i)]);
  const taller = (columns: Box[][]): number => Math.max(...columns.map(columnHeight));
  return splits.reduce((best, columns) => (taller(columns) < taller(best) ? columns : best), [own, []]);
}

function place(box: Box | string, area: Omit<Item, 'name'>, layout: Layout): void {
  if (typeof box === 'string') {
    layout.items.push({ name: box, ...area });
    return;
  }
  layout.frames.push({
    type: box.type,
    name: box.name,
    note: box.note,
    x: area.x,
    y: area.y,
    width: area.width,
    height: heightOf(box),
  });
  let y = area.y + TITLE_HEIGHT;
  for (const child of box.children) {
    place(child, { x: area.x + PADDING, y, width: area.width - 2 * PADDING, column: area.column }, layout);
    y += heightOf(child) + GAP;
  }
}

function pathBetween(from: Item, to: Item, isP2p: boolean): string {
  const isSameColumn = from.column === to.column,
    isOutside = isSameColumn && !isP2p;
  const distance = Math.abs(from.y - to.y);
  const sameColumnBulge = isOutside ? Math.min(64, 30 + distance / 8) : Math.min(230, 50 + distance / 2.5);
  const bulge = isSameColumn ? sameColumnBulge : (WIDTH - 2 * (MARGIN + COLUMN_WIDTH)) / 3;
  const [start, end] = [from, to].map(item => {
    const isRightEdge = (item.column === 0) !== isOutside;
    const x = isRightEdge ? item.x + item.width : item.x,
      y = item.y + ITEM_HEIGHT / 2;
    return { point: `${x} ${y}`, control: `${isRightEdge ? x + bulge : x - bulge} ${y}` };
  });
  return `M ${start.point} C ${start.control} ${end.control} ${end.point}`;
}

export function layOut(observed: Observed): Layout {
  const columns = makeColumns(observed);
  const layout: Layout = { height: Math.max(...columns.map(columnHeight)), frames: [], items: [], paths: [] };
  for (const [column, boxes] of columns.entries()) {
    const x = column === 0 ? MARGIN : WIDTH - MARGIN - COLUMN_WIDTH;
    let y = (layout.height - columnHeight(boxes) + BLOCK_GAP) / 2;
    for (const box of boxes) {
      place(box, { x, y, width: COLUMN_WIDTH, column }, layout);
      y += heightOf(box) + BLOCK_GAP;
    }
  }
  const items = new Map(layout.items.map(item => [item.name, item]));
  // Links that are down come last, so that they are drawn on top.
  for (const link of observed.topology.links.toSorted(
    (a, b) => Number(a.state === 'down') - Number(b.state === 'down'),
  )) {
    const from = items.get(link.from),
      to = items.get(link.to);
    if (from && to) layout.paths.push({ ...link, path: pathBetween(from, to, link.p2p) });
  }
  return layout;
}
