/**
 * Chooses the items in the footer of a node's card, below its tasks, and the texts that fit: missed heartbeats,
 * volumes, secrets, cores, labels (`plate`) and the lines of optional overlays. Sizes are in pixels.
 */
import { t } from '@lingui/core/macro';
import { LINE_HEIGHT, SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import type { Detail } from '../../parts/tile.ts';
import { firstThatFits, type Ruler, rulerOf } from '../../shared/fit-text.ts';
import type { Measure } from '../../shared/geometry.ts';
import { TIME_PLACEHOLDER } from '../../shared/node-line.ts';
import { countdownWith, type StatusNote } from '../../shared/node-status.ts';
import { certificateTexts, filesTexts, type HeldFiles, type HeldVolume, type Holdings } from '../model/holdings.ts';
import type { NodeModel } from '../model/model.ts';
import { type CapacityPlan, planCapacity } from './capacity-layout.ts';

type UnsizedItem = {
  key: string;
  h: number;
} & (
  | { is: 'missed'; count: number; limit: number; hearts: number; text: string }
  | { is: 'certificate'; state: NonNullable<Holdings['certificate']>; lines: string[] }
  | { is: 'detail'; detail: Detail }
  | { is: 'desired'; lines: Detail[] }
  | { is: 'capacity'; plan: CapacityPlan }
  | { is: 'cores'; isWide: boolean }
  /** A large volume has two lines. Of many, only the icons are shown. */
  | { is: 'volume'; volume: HeldVolume; isLarge: boolean; name: string; state: string }
  | { is: 'volumes'; volumes: HeldVolume[] }
  | { is: 'files'; files: HeldFiles; text: string }
  | { is: 'plate'; note: StatusNote; text: string }
);

export type FooterItem = UnsizedItem & { w: number };

/** The gap between two items on one line. */
export const FOOTER_ITEM_GAP = 8;
/** The width of an icon before a line, and of a large volume. */
const ICON = { line: 18, large: 38 } as const;
const HEART_WIDTH = 15;
const HEART_TEXT_GAP = 5;
const MIN_HEARTS = 3;
const MAX_NAMED_VOLUMES = 2;

/** Returns the items that fit, most important first, and their height. In a sideways card they share lines. */
export function footerItemsOf(
  node: NodeModel,
  space: { w: number; h: number; isSideways: boolean },
  allowsLargeVolume: boolean,
  measure: Measure,
): { fixtures: FooterItem[]; h: number } {
  const { w } = space;
  const { certificate, files } = node.holdings;
  const [plainWidthOf, boldWidthOf] = [rulerOf(measure, SMALL_FONT_SIZE, 400), rulerOf(measure, SMALL_FONT_SIZE, 600)];
  const candidates: UnsizedItem[] = [];
  if (node.showsHearts) candidates.push(missedHeartbeatsItem(node, w, space.h >= 2 * LINE_HEIGHT, boldWidthOf));
  if (certificate) {
    const wordings = certificateTexts(certificate);
    const lines = wordings.find((some) => some.every((line) => boldWidthOf(line) <= w - ICON.line - 8)) ?? [];
    candidates.push({
      is: 'certificate',
      key: 'certificate',
      state: certificate,
      lines,
      h: Math.max(1, lines.length) * LINE_HEIGHT,
    });
  }
  for (const detail of node.details)
    candidates.push({ is: 'detail', key: `${detail.icon} ${detail.text}`, detail, h: LINE_HEIGHT });
  if (node.desired.length > 0) candidates.push(desiredStateItem(node.desired, space.h));
  if (node.capacity)
    candidates.push({
      is: 'capacity',
      key: 'capacity',
      plan: planCapacity(node.capacity, w, measure),
      h: 2 * LINE_HEIGHT,
    });
  if (node.showsCores) candidates.push({ is: 'cores', key: 'cores', isWide: w >= 150, h: LINE_HEIGHT });
  candidates.push(...volumeItems(node.holdings.volumes, w, allowsLargeVolume, measure));
  for (const held of files) {
    const text = firstThatFits(filesTexts(held), w - ICON.line, plainWidthOf) ?? '';
    candidates.push({ is: 'files', key: `${held.kind} ${held.isGone}`, files: held, text, h: LINE_HEIGHT });
  }
  for (const note of node.notes.filter(({ kind }) => kind === 'plate')) {
    // A sentence wraps. A label may lose its key: "zone=east" becomes "east".
    const lines = note.icon || !note.text.includes(' ') ? 1 : wrappedLines(note.text, w, plainWidthOf);
    const wordings = [note.text, note.text.replace(/^[^=]*=/, '')];
    const text = lines > 1 ? note.text : firstThatFits(wordings, w - (note.icon ? ICON.line : 0), plainWidthOf);
    if (text) candidates.push({ is: 'plate', key: note.text, note, text, h: lines * LINE_HEIGHT });
  }
  // Flow the items into lines, and skip any that is too high. `x` starts at the end, so the first item opens a line.
  const fixtures: FooterItem[] = [];
  let [x, top, h] = [w, 0, 0];
  for (const item of candidates) {
    const words = space.isSideways ? inlineTextOf(item) : null;
    const itemWidth = words === null ? w : Math.min(w, Math.ceil(boldWidthOf(words)) + ICON.line + 8);
    const opensLine = x + itemWidth > w;
    const left = opensLine ? 0 : x;
    const y = opensLine ? h : top;
    if (y + item.h > space.h) continue;
    fixtures.push({ ...item, w: itemWidth });
    x = left + itemWidth + FOOTER_ITEM_GAP;
    top = y;
    h = Math.max(h, y + item.h);
  }
  return { fixtures, h };
}

/** The text goes beside the hearts if it fits there, even with fewer of them, and else below them. */
function missedHeartbeatsItem({ session, notes }: NodeModel, w: number, mayWrap: boolean, ruler: Ruler): UnsizedItem {
  const { count, limit } = session!.missed!;
  const isCounting = notes.some(({ countdown }) => countdown === 'down');
  const texts = isCounting
    ? [countdownWith('down', TIME_PLACEHOLDER), t`Down in ${TIME_PLACEHOLDER}`]
    : [t`${count} missed`];
  const heartsWithin = (width: number): number => Math.min(limit, Math.floor(width / HEART_WIDTH));
  const heartsBesideText = heartsWithin(w - ruler(texts.at(-1)!) - HEART_TEXT_GAP);
  const hearts = heartsBesideText >= MIN_HEARTS ? heartsBesideText : heartsWithin(w);
  const beside = firstThatFits(texts, w - hearts * HEART_WIDTH - HEART_TEXT_GAP, ruler);
  const textsBelow = isCounting ? [...texts, TIME_PLACEHOLDER] : texts;
  const text = beside ?? (mayWrap ? firstThatFits(textsBelow, w, ruler) : undefined) ?? '';
  return { is: 'missed', key: 'missed', count, limit, hearts, text, h: LINE_HEIGHT * (text && !beside ? 2 : 1) };
}

/** Keeps the lines that fit into `height`. If some do not, the last line becomes "and 3 more". */
function desiredStateItem(candidates: Detail[], height: number): UnsizedItem {
  const most = Math.max(2, Math.floor(height / LINE_HEIGHT));
  const count = candidates.length - most + 1;
  const lines =
    candidates.length > most ? [...candidates.slice(0, most - 1), { text: t`and ${count} more` }] : candidates;
  return { is: 'desired', key: 'desired', lines, h: lines.length * LINE_HEIGHT };
}

/** Returns the text that sets an item's width on a shared line, or null if it needs the whole line. */
function inlineTextOf(item: UnsizedItem): string | null {
  if (item.h > LINE_HEIGHT || item.is === 'missed') return null;
  if (item.is === 'volume') return `${item.name} ${item.state}`;
  if (item.is === 'certificate') return item.lines.join('');
  if (item.is === 'detail') return item.detail.text;
  return 'text' in item ? item.text : null;
}

/**
 * Builds an item per volume, or one row of icons for many. To fit, a volume drops its stack's prefix first ("shop_data"
 * becomes "data"), then its state, and then its name.
 */
function volumeItems(volumes: HeldVolume[], w: number, allowsLargeVolume: boolean, measure: Measure): UnsizedItem[] {
  if (volumes.length > MAX_NAMED_VOLUMES) return [{ is: 'volumes', key: 'volumes', volumes, h: LINE_HEIGHT }];
  const [plainWidthOf, boldWidthOf] = [rulerOf(measure, SMALL_FONT_SIZE, 400), rulerOf(measure, SMALL_FONT_SIZE, 600)];
  const isLarge = allowsLargeVolume && volumes.length === 1 && w >= 100;
  const space = w - ICON[isLarge ? 'large' : 'line'];
  return volumes.map((volume) => {
    const names = [volume.name, volume.name.replace(/^[^_]+_(?=.)/, '')];
    const beside = (text: string): number => (isLarge || !text ? space : space - boldWidthOf(text) - 4);
    const state =
      firstThatFits(volume.states, beside(names[1]!), plainWidthOf) ??
      (volume.isSeparated ? firstThatFits(volume.states, space, boldWidthOf) : '');
    const name = firstThatFits(names, beside(state ?? ''), boldWidthOf) ?? '';
    return {
      is: 'volume',
      key: `volume ${volume.name}`,
      volume,
      isLarge,
      name,
      state: state ?? '',
      h: LINE_HEIGHT * (isLarge ? 2 : 1),
    };
  });
}

/** Counts the lines of a text that breaks after spaces and hyphens. It is infinite if a word is wider than a line. */
function wrappedLines(text: string, width: number, widthOf: (text: string) => number): number {
  let [count, line] = [1, ''];
  for (const word of text.split(/(?<=[ -])/)) {
    if (widthOf(word.trim()) > width) return Number.POSITIVE_INFINITY;
    const fits = widthOf((line + word).trim()) <= width;
    [count, line] = fits ? [count, line + word] : [count + 1, word];
  }
  return count;
}
