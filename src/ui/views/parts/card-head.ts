/**
 * Lays out the head of a card (a node's box): role badge, name, status line and power button. All boxes are in pixels
 * from the card's top left corner. `sizes.ts` describes the four card forms.
 */
import { t } from '@lingui/core/macro';
import type { Box } from '../../state/geometry.ts';
import { firstThatFits, fitOrTruncate, rulerOf } from '../shared/fit-text.ts';
import type { Measure } from '../shared/geometry.ts';
import type { StatusLine } from '../shared/node-line.ts';
import type { NodeStatus } from '../shared/node-status.ts';
import { wrapName } from '../shared/short-names.ts';
import { CARD_FORMS, type CardForm, LINE_HEIGHT, MIN_TARGET_SIZE, SMALL_FONT_SIZE } from './sizes.ts';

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

type HeadBoxes = Omit<CardHead, 'lines' | 'statusText'>;
type Size = Pick<Box, 'w' | 'h'>;

const SLIM_TEXT_WIDTH = 78;
/** Sideways cards are common on phones, so their power button is as wide as a finger. */
const TOUCH_SIZE = 44;

/**
 * Returns one head per node. All have the same font size and, unless `isProjected`, the same boxes. `size` excludes the
 * network lines.
 */
export function cardHeads(
  nodes: readonly CardNode[],
  form: CardForm,
  size: Size,
  measure: Measure,
  isProjected = false,
): CardHead[] {
  const isUpright = form === 'wide' || form === 'narrow';
  const { padding, type: maxFontSize } = CARD_FORMS[form];
  const maxWidth = isUpright ? size.w - 2 * padding + 2 : form === 'slim' ? SLIM_TEXT_WIDTH : size.w * 0.45;
  const widest = (names: readonly string[], type: number): number =>
    Math.ceil(Math.max(0, ...names.map((name) => measure(name, type, 700))));
  const [fullNames, shortNames] = [nodes.map(({ name }) => name), nodes.map(({ shortName }) => shortName)];
  // Use the largest font in which the full names fit, and else try the same with the short names.
  const { names, type } = [fullNames, shortNames]
    .flatMap((names) =>
      [maxFontSize, 15, SMALL_FONT_SIZE].map((type) => ({ names, type: Math.min(type, maxFontSize) })),
    )
    .find(({ names, type }) => widest(names, type) <= maxWidth) ?? { names: shortNames, type: SMALL_FONT_SIZE };
  const ruler = rulerOf(measure, type, 700);
  const titles = names.map((name) => {
    const lines = isUpright ? wrapName(name, (line) => ruler(line) <= maxWidth) : [];
    return lines.length === 1 || lines.length === 2 ? lines : [fitOrTruncate([name], maxWidth, ruler, 'end')];
  });
  const title = { w: widest(titles.flat(), type), h: Math.max(1, ...titles.map(({ length }) => length)) };
  const headBoxes = (isUpright ? uprightHead : sidewaysHead)(form, size, title, measure);
  const statusRuler = rulerOf(measure, SMALL_FONT_SIZE, 600);
  const heads = nodes.map(({ line }, index) => ({
    ...headBoxes,
    type,
    lines: titles[index]!,
    // If no wording fits, a normal status is left to the badge and the tooltip, and any other is clipped.
    statusText:
      firstThatFits(line.wordings, headBoxes.status.w, statusRuler) ??
      (line.tone === 'plain' ? '' : fitOrTruncate(line.wordings, headBoxes.status.w, statusRuler, 'start')),
  }));
  return isProjected && form === 'wide' ? heads.map((head) => projectedHead(head, size, measure)) : heads;
}

/** Gives height to the tasks: the power button sits on the edge, and a short status stands beside the name. */
function projectedHead(head: CardHead, { w }: Size, measure: Measure): CardHead {
  const { status, power, body, statusText, lines, type } = head;
  const ruler = rulerOf(measure, SMALL_FONT_SIZE, 600);
  const name = { ...head.name, w: Math.max(MIN_TARGET_SIZE, Math.ceil(measure(lines[0]!, type, 700))) };
  const onEdge = { ...power, y: -MIN_TARGET_SIZE / 2, h: MIN_TARGET_SIZE };
  const x = name.x + name.w + 6;
  // In a column that is too narrow for some role, all roles stand below the names.
  const end = Math.max(x + ruler(statusText), name.x + head.name.w + 6 + ruler(t`Manager`));
  if (lines.length > 1 || end > w - 4) return { ...head, power: onEdge };
  const saved = LINE_HEIGHT + 1;
  return {
    ...head,
    name,
    power: onEdge,
    status: { ...status, x, y: name.y + 5, w: w - x - 2 },
    body: { ...body, y: body.y - saved, h: body.h + saved },
  };
}

const powerButtonWidth = (measure: Measure): number =>
  Math.ceil(Math.max(...[t`Kill`, t`Start`].map((label) => measure(label, SMALL_FONT_SIZE, 650)))) + 28;

/** `title` has the width of the longest name, and its number of lines. */
function uprightHead(form: CardForm, { w, h }: Size, title: Size, measure: Measure): Omit<HeadBoxes, 'type'> {
  const { padding, badge: usualBadge, head } = CARD_FORMS[form];
  const badge = Math.min(usualBadge, Math.floor(w / 2));
  const labelledButtonWidth = powerButtonWidth(measure);
  const left = Math.min(padding + 2, Math.floor((w - badge - MIN_TARGET_SIZE) / 3));
  const isButtonInside = form === 'wide' && padding + 2 + title.w + labelledButtonWidth + 6 <= w;
  const hasPowerWord = left + badge + labelledButtonWidth + 12 <= w;
  const powerW = hasPowerWord ? labelledButtonWidth : MIN_TARGET_SIZE;
  const extraNameHeight = (title.h - 1) * (SMALL_FONT_SIZE + 1);
  const statusTop = head + extraNameHeight - LINE_HEIGHT - (form === 'wide' ? 5 : 3);
  const x = w < 64 ? 2 : padding + 2;
  return {
    form,
    badge: { x: left, y: -badge / 2, w: badge, h: badge },
    power: {
      x: w - powerW - Math.min(6, left),
      y: isButtonInside ? 6 : -MIN_TARGET_SIZE / 2,
      w: powerW,
      h: MIN_TARGET_SIZE + 2 * Number(isButtonInside),
    },
    hasPowerWord,
    name: {
      x,
      y: statusTop - MIN_TARGET_SIZE - extraNameHeight + 2,
      w: Math.max(MIN_TARGET_SIZE, Math.min(w - x, title.w)),
      h: MIN_TARGET_SIZE + extraNameHeight,
    },
    status: { x, y: statusTop, w: w - x - 2, h: LINE_HEIGHT },
    body: { x: padding, y: head + extraNameHeight, w: w - 2 * padding, h: h - head - extraNameHeight },
  };
}

function sidewaysHead(form: CardForm, { w, h }: Size, title: Size, measure: Measure): Omit<HeadBoxes, 'type'> {
  const { padding, badge, head } = CARD_FORMS[form];
  const x = badge / 2 + 7;
  const labelledButtonWidth = powerButtonWidth(measure);
  const hasPowerWord = form === 'row' && w >= 250;
  const powerW = hasPowerWord ? labelledButtonWidth : TOUCH_SIZE;
  const right = w - powerW - 4;
  const shared = { form, hasPowerWord, badge: { x: -badge / 2, y: (h - badge) / 2, w: badge, h: badge } };
  const name = { x, w: Math.max(MIN_TARGET_SIZE, title.w), h: MIN_TARGET_SIZE };
  if (form === 'row')
    return {
      ...shared,
      power: { x: right + 4, y: 3, w: powerW, h: MIN_TARGET_SIZE },
      name: { ...name, y: 3 },
      status: { x: x + name.w + 6, y: 7, w: right - x - name.w - 6, h: LINE_HEIGHT },
      body: { x, y: head + 1, w: w - x, h: h - head - 4 },
    };
  const line = Math.min(head, h - 2) / 2;
  const inset = Math.min(padding, Math.floor((h - MIN_TARGET_SIZE) / 2));
  return {
    ...shared,
    power: { x: right + 4, y: Math.max(2, (h - TOUCH_SIZE) / 2), w: powerW, h: Math.min(TOUCH_SIZE, h - 4) },
    name: { ...name, y: h / 2 - MIN_TARGET_SIZE },
    status: { x, y: h / 2, w: SLIM_TEXT_WIDTH, h: line },
    body: { x: x + SLIM_TEXT_WIDTH + 2, y: inset, w: right - x - SLIM_TEXT_WIDTH - 2, h: h - 2 * inset },
  };
}
