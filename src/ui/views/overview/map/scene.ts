/**
 * Builds the `Scene`: the data that the map paints. It is the same at every zoom, because the inside of a node's card
 * is laid out while painting. Positions are in map pixels, which `onScreen` converts with the pan and zoom (`view`).
 */

import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { type Box, overlaps, type ViewTransform } from '../../../state/geometry.ts';
import { placeTray, type Tray } from '../../parts/columns/tray.ts';
import type { Size } from '../../shared/element-size.ts';
import type { Measure } from '../../shared/geometry.ts';
import { MAX_SIDES } from '../../shared/tools/cuts.ts';
import type { Zone } from '../../shared/zones.ts';
import type { MapModel } from './map-model.ts';
import { type Group, type NodePositions, positionNodes } from './node-positions.ts';

export interface SceneInput extends MapModel, Size {
  /** Has only the rows that pass the filter. */
  shown: Snapshot;
  zones: readonly Zone[];
  measure: Measure;
}

export interface Scene extends SceneInput {
  positions: NodePositions;
  /** Changes when the positions do. */
  positionsKey: string;
  /** The row of pending tasks. It is in screen pixels, so it stays visible at every zoom. */
  tray: Tray | null;
}

export const TRAY = { w: 380, h: 28 } as const;
/** The view's own button lies over the band's corner. */
const CORNER_BUTTON_WIDTH = 36;
/** A followed request can pass below the lowest cards. */
const PACKET_MARGIN = 10;

export function layoutScene(input: SceneInput, before: Scene | null = null): Scene {
  const { nodes, width, pending, measure } = input;
  const height = input.height - (input.shown.followed ? PACKET_MARGIN : 0);
  const names = new Set(input.zones.length + input.islands.length > 0 ? nodes.map(({ name }) => name) : []);
  const isShown = ({ hosts }: { hosts: readonly string[] }): boolean => hosts.some((host) => names.has(host));
  // Nodes are grouped by the sides of a partition (`islands`), unless there are too many sides. A side without a
  // running host has no title, and does not count towards that limit.
  const islands =
    input.islands.filter(({ titles }) => titles.length > 0).length > MAX_SIDES ? [] : input.islands.filter(isShown);
  // Zones are not framed during a partition, because a zone can lie on both sides of it.
  const zones = islands.length > 0 ? [] : input.zones.filter(isShown);
  const framed = islands.length > 0 ? 'sides' : zones.length > 0 ? 'zones' : null;
  const groupOf = new Map([...islands, ...zones].flatMap(({ hosts }, index) => hosts.map((host) => [host, index])));
  const groups: Group[] = [];
  for (const { name, isManager } of nodes) {
    const group = (groups[groupOf.get(name) ?? zones.length] ??= { managers: [], others: [] });
    group[isManager ? 'managers' : 'others'].push(name);
  }
  const positionsKey = JSON.stringify([width, height, framed, zones.length, groups]);
  const positions =
    before?.positionsKey === positionsKey ? before.positions : positionNodes(groups, framed, { width, height });
  const tray = placeTray(pending, trayArea(positions.band), measure);
  return { ...input, zones, islands, positions, positionsKey, tray };
}

function trayArea(band: Box): Box {
  const w = Math.min(TRAY.w, band.w);
  const x = band.x + band.w - w;
  // The tray goes below a narrow band, which has room only for its title.
  return band.w < 2 * w ? { ...TRAY, x, y: band.h, w } : { ...TRAY, x: x - CORNER_BUTTON_WIDTH, y: 0, w };
}

/** Converts a box of the map to whole screen pixels. */
export function onScreen({ x, y, w, h }: Box, view: ViewTransform): Box {
  const { k } = view;
  return { x: Math.round(x * k + view.x), y: Math.round(y * k + view.y), w: Math.round(w * k), h: Math.round(h * k) };
}

export const cardBox = ({ positions }: Scene, name: string, view: ViewTransform): Box =>
  onScreen(positions.places.get(name)!, view);

export const isInSight = ({ width: w, height: h }: Scene, box: Box): boolean => overlaps(box, { x: 0, y: 0, w, h });

/** Returns the screen boxes of a zone's title and of its power button, which needs room for a pointer. */
export function zoneFooterOf(
  { positions }: Scene,
  index: number,
  view: ViewTransform,
): { title: Box; button: Box | null } {
  const frame = positions.frames[index]!;
  const { x, y, w, h } = onScreen(frame, view);
  const footerHeight = Math.min(30, frame.foot * view.k);
  const title = { x: x + 8, y: y + h - footerHeight, w: w - 16, h: footerHeight };
  if (footerHeight < 24 || w < 70) return { title, button: null };
  return {
    title: { ...title, w: title.w - 24 },
    button: { x: x + w - 28, y: title.y + footerHeight / 2 - 12, w: 24, h: 24 },
  };
}

/** Returns the hosts on the sides of a partition without the leader. No session is drawn for them. */
export const hostsCutOffFromLeader = ({ islands, leader }: Scene): Set<string> =>
  new Set(islands.flatMap(({ hosts }) => (hosts.includes(leader ?? '') ? [] : hosts)));
