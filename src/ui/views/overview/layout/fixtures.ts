/**
 * Chooses the items in the footer of a node's card, below its tasks, and the texts that fit: missed heartbeats,
 * volumes, secrets, cores, labels (`plate`) and the lines of optional overlays. Sizes are in pixels.
 */
import { t } from '@lingui/core/macro';
import { fitting, type Ruler, rulerOf } from '../../canvas/fit-words.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { TIME } from '../../canvas/node-line.ts';
import { countdownWith, type Note } from '../../canvas/node-status.ts';
import { LINE, SMALL_TYPE } from '../../parts/sizes.ts';
import type { Detail } from '../../parts/tile.ts';
import { certificateTexts, filesTexts, type HeldFiles, type HeldVolume, type Holdings } from '../model/holdings.ts';
import type { NodeModel } from '../model/model.ts';
import { type CapacityPlan, planCapacity } from './capacity-layout.ts';

type Unsized = {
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
  | { is: 'plate'; note: Note; text: string }
);

export type Fixture = Unsized & { w: number };

/** The gap between two items on one line. */
export const FIXTURE_GAP = 8;
/** The width of an icon before a line, and of a large volume. */
const ICON = { line: 18, large: 38 } as const;
const HEART = 15;
const VOLUMES_NAMED = 2;

/** Returns the items that fit, most important first, and their height. In a sideways card they share lines. */
export function fixturesOf(
  node: NodeModel,
  room: { w: number; h: number; isSideways: boolean },
  isRoomy: boolean,
  measure: Measure,
): { fixtures: Fixture[]; h: number } {
  const { w } = room;
  const { certificate, files } = node.holdings;
  const [plain, bold] = [rulerOf(measure, SMALL_TYPE, 400), rulerOf(measure, SMALL_TYPE, 600)];
  const all: Unsized[] = [];
  if (node.session?.missed) all.push(missedFixture(node, w, room.h >= 2 * LINE, bold));
  if (certificate) {
    const wordings = certificateTexts(certificate);
    const lines = wordings.find((some) => some.every((line) => bold(line) <= w - ICON.line - 8)) ?? [];
    all.push({ is: 'certificate', key: 'certificate', state: certificate, lines, h: Math.max(1, lines.length) * LINE });
  }
  for (const detail of node.details) all.push({ is: 'detail', key: `${detail.icon} ${detail.text}`, detail, h: LINE });
  if (node.desired.length > 0) all.push(desiredFixture(node.desired, room.h));
  if (node.capacity)
    all.push({ is: 'capacity', key: 'capacity', plan: planCapacity(node.capacity, w, measure), h: 2 * LINE });
  if (node.showsCores) all.push({ is: 'cores', key: 'cores', isWide: w >= 150, h: LINE });
  all.push(...volumeFixtures(node.holdings.volumes, w, isRoomy, measure));
  for (const held of files) {
    const text = fitting(filesTexts(held), w - ICON.line, plain) ?? '';
    all.push({ is: 'files', key: `${held.kind} ${held.isGone}`, files: held, text, h: LINE });
  }
  for (const note of node.notes.filter(({ kind }) => kind === 'plate')) {
    // A sentence wraps. A label may lose its key.
    const lines = note.icon || !note.text.includes(' ') ? 1 : Math.ceil((1.25 * plain(note.text)) / w);
    const wordings = [note.text, note.text.replace(/^[^=]*=/, '')];
    const text = lines > 1 ? note.text : fitting(wordings, w - (note.icon ? ICON.line : 0), plain);
    if (text) all.push({ is: 'plate', key: note.text, note, text, h: lines * LINE });
  }
  const fixtures: Fixture[] = [];
  let [x, top, h] = [w, 0, 0];
  for (const one of all) {
    const words = room.isSideways ? wordsOf(one) : null;
    const own = words === null ? w : Math.min(w, Math.ceil(bold(words)) + ICON.line + 8);
    const [left, y] = x + own > w ? [0, h] : [x, top];
    if (y + one.h > room.h) continue;
    fixtures.push({ ...one, w: own });
    x = left + own + FIXTURE_GAP;
    top = y;
    h = Math.max(h, y + one.h);
  }
  return { fixtures, h };
}

/** The text goes beside the hearts if it fits, and else below them. */
function missedFixture({ session, notes, isDueLater }: NodeModel, w: number, mayWrap: boolean, ruler: Ruler): Unsized {
  const { count, limit } = session!.missed!;
  const isCounting = !isDueLater && notes.some(({ countdown }) => countdown === 'down');
  const counted = isDueLater ? [] : [t`${count} missed`];
  const texts = isCounting ? [countdownWith('down', TIME), t`Down in ${TIME}`] : counted;
  const hearts = Math.min(limit, Math.floor(w / HEART));
  const beside = fitting(texts, w - hearts * HEART - 5, ruler);
  const text = beside ?? (mayWrap ? fitting([...texts, ...(isCounting ? [TIME] : [])], w, ruler) : undefined) ?? '';
  return { is: 'missed', key: 'missed', count, limit, hearts, text, h: LINE * (text && !beside ? 2 : 1) };
}

/** The last line counts the services that have no room. */
function desiredFixture(all: Detail[], height: number): Unsized {
  const most = Math.max(2, Math.floor(height / LINE));
  const count = all.length - most + 1;
  const lines = all.length > most ? [...all.slice(0, most - 1), { text: t`and ${count} more` }] : all;
  return { is: 'desired', key: 'desired', lines, h: lines.length * LINE };
}

/** Returns the text that sets an item's width on a shared line, or null if it needs the whole line. */
function wordsOf(fixture: Unsized): string | null {
  if (fixture.h > LINE || fixture.is === 'missed') return null;
  if (fixture.is === 'volume') return `${fixture.name} ${fixture.state}`;
  if (fixture.is === 'certificate') return fixture.lines.join('');
  return fixture.is === 'detail' ? fixture.detail.text : 'text' in fixture ? fixture.text : null;
}

/** A volume loses its stack's prefix first, then its remark, and then its name. */
function volumeFixtures(volumes: HeldVolume[], w: number, isRoomy: boolean, measure: Measure): Unsized[] {
  if (volumes.length > VOLUMES_NAMED) return [{ is: 'volumes', key: 'volumes', volumes, h: LINE }];
  const [plain, bold] = [rulerOf(measure, SMALL_TYPE, 400), rulerOf(measure, SMALL_TYPE, 600)];
  const isLarge = isRoomy && volumes.length === 1 && w >= 100;
  const room = w - ICON[isLarge ? 'large' : 'line'];
  return volumes.map((volume) => {
    const names = [volume.name, volume.name.replace(/^[^_]+_(?=.)/, '')];
    const beside = (text: string): number => (isLarge || !text ? room : room - bold(text) - 4);
    const state =
      fitting(volume.states, beside(names[1]!), plain) ?? (volume.isParted ? fitting(volume.states, room, bold) : '');
    const name = fitting(names, beside(state ?? ''), bold) ?? '';
    return {
      is: 'volume',
      key: `volume ${volume.name}`,
      volume,
      isLarge,
      name,
      state: state ?? '',
      h: LINE * (isLarge ? 2 : 1),
    };
  });
}
