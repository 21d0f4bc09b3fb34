/**
 * Lays out the head of a card (a node's box): role badge, name, status line and power button. All boxes are in pixels
 * from the card's top left corner. `sizes.ts` describes the four card forms.
 */
import { t } from '@lingui/core/macro';
import type { Box } from '../../state/geometry.ts';
import { clipped, fitting, rulerOf } from '../canvas/fit-words.ts';
import type { Measure } from '../canvas/geometry.ts';
import type { StatusLine } from '../canvas/node-line.ts';
import type { NodeStatus } from '../canvas/node-status.ts';
import { wrapName } from '../canvas/short-names.ts';
import { CARD_FORMS, type CardForm, LINE, SMALL_TYPE, TARGET } from './sizes.ts';

export interface CardNode extends NodeStatus {
  name: string;
  /** The name without the prefix that all nodes share. */
  shortName: string;
  /** It is a member of the Raft group, whether or not it is running. */
  isManager: boolean;
  power: boolean;
  line: StatusLine;
}

export interface CardHead {
  form: CardForm;
  badge: Box;
  name: Box;
  /** The node's name, line by line. `type` is its font size. */
  lines: string[];
  type: number;
  status: Box;
  statusText: string;
  power: Box;
  hasPowerWord: boolean;
  /** The rest of the card, for its tasks. */
  body: Box;
}

type Frame = Omit<CardHead, 'lines' | 'statusText'>;
type Size = Pick<Box, 'w' | 'h'>;

const SLIM_TEXT = 78;
/** Sideways cards are common on phones, so their power button is wider. */
const FINGER = 40;

/** Returns one head per node. All have the same boxes and font size. `size` excludes the network lines. */
export function cardHeads(nodes: readonly CardNode[], form: CardForm, size: Size, measure: Measure): CardHead[] {
  const isUpright = form === 'wide' || form === 'narrow';
  const { padding, type: largest } = CARD_FORMS[form];
  const room = isUpright ? size.w - 2 * padding + 2 : form === 'slim' ? SLIM_TEXT : size.w * 0.45;
  const widest = (names: readonly string[], type: number): number =>
    Math.ceil(Math.max(0, ...names.map((name) => measure(name, type, 700))));
  const [whole, short] = [nodes.map(({ name }) => name), nodes.map(({ shortName }) => shortName)];
  const { names, type } = [whole, short]
    .flatMap((names) => [largest, 15, SMALL_TYPE].map((type) => ({ names, type: Math.min(type, largest) })))
    .find(({ names, type }) => widest(names, type) <= room) ?? { names: short, type: SMALL_TYPE };
  const ruler = rulerOf(measure, type, 700);
  const titles = names.map((name) => {
    const lines = isUpright ? wrapName(name, (line) => ruler(line) <= room) : [];
    return lines.length === 1 || lines.length === 2 ? lines : [clipped([name], room, ruler, 'end')];
  });
  const title = { w: widest(titles.flat(), type), h: Math.max(1, ...titles.map(({ length }) => length)) };
  const frame = (isUpright ? uprightHead : sidewaysHead)(form, size, title, measure);
  const statusRuler = rulerOf(measure, SMALL_TYPE, 600);
  return nodes.map(({ line }, index) => ({
    ...frame,
    type,
    lines: titles[index]!,
    // If no wording fits, a normal status is left to the badge and the tooltip, and any other is clipped.
    statusText:
      fitting(line.wordings, frame.status.w, statusRuler) ??
      (line.tone === 'plain' ? '' : clipped(line.wordings, frame.status.w, statusRuler, 'start')),
  }));
}

const powerWidth = (measure: Measure): number =>
  Math.ceil(Math.max(...[t`Kill`, t`Start`].map((word) => measure(word, SMALL_TYPE, 650)))) + 28;

/** `title` has the width of the longest name, and its number of lines. */
function uprightHead(form: CardForm, { w, h }: Size, title: Size, measure: Measure): Omit<Frame, 'type'> {
  const { padding, badge: usual, head } = CARD_FORMS[form];
  const badge = Math.min(usual, Math.floor(w / 2));
  const word = powerWidth(measure);
  const left = Math.min(padding + 2, Math.floor((w - badge - TARGET) / 3));
  const isInside = form === 'wide' && padding + 2 + title.w + word + 6 <= w;
  const hasPowerWord = left + badge + word + 12 <= w;
  const powerW = hasPowerWord ? word : TARGET;
  const more = (title.h - 1) * (SMALL_TYPE + 1);
  const statusTop = head + more - LINE - (form === 'wide' ? 5 : 3);
  const x = w < 64 ? 2 : padding + 2;
  return {
    form,
    badge: { x: left, y: -badge / 2, w: badge, h: badge },
    power: {
      x: w - powerW - Math.min(6, left),
      y: isInside ? 6 : -TARGET / 2,
      w: powerW,
      h: TARGET + 2 * Number(isInside),
    },
    hasPowerWord,
    name: { x, y: statusTop - TARGET - more + 2, w: Math.max(TARGET, Math.min(w - x, title.w)), h: TARGET + more },
    status: { x, y: statusTop, w: w - x - 2, h: LINE },
    body: { x: padding, y: head + more, w: w - 2 * padding, h: h - head - more },
  };
}

function sidewaysHead(form: CardForm, { w, h }: Size, title: Size, measure: Measure): Omit<Frame, 'type'> {
  const { padding, badge, head } = CARD_FORMS[form];
  const x = badge / 2 + 7;
  const word = powerWidth(measure);
  const hasPowerWord = form === 'row' && w >= 250;
  const powerW = hasPowerWord ? word : form === 'row' ? FINGER : 32;
  const right = w - powerW - 4;
  const shared = { form, hasPowerWord, badge: { x: -badge / 2, y: (h - badge) / 2, w: badge, h: badge } };
  const name = { x, w: Math.max(TARGET, title.w), h: TARGET };
  if (form === 'row')
    return {
      ...shared,
      power: { x: right + 4, y: 3, w: powerW, h: TARGET },
      name: { ...name, y: 3 },
      status: { x: x + name.w + 6, y: 7, w: right - x - name.w - 6, h: LINE },
      body: { x, y: head + 1, w: w - x, h: h - head - 4 },
    };
  const line = Math.min(head, h - 2) / 2;
  const inset = Math.min(padding, Math.floor((h - TARGET) / 2));
  return {
    ...shared,
    power: { x: right + 4, y: Math.max(2, (h - 32) / 2), w: powerW, h: Math.min(32, h - 4) },
    name: { ...name, y: h / 2 - TARGET },
    status: { x, y: h / 2, w: SLIM_TEXT, h: line },
    body: { x: x + SLIM_TEXT + 2, y: inset, w: right - x - SLIM_TEXT - 2, h: h - 2 * inset },
  };
}
