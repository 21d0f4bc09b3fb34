/**
 * A lesson's static page has none of the simulator's controls. So each instruction to use one is prefixed with a link
 * to its step in the simulator. Leaving it out would break the sentences that refer to it.
 */
import { t } from '@lingui/core/macro';
import type { Block, Inline, Text } from '../format/blocks.ts';
import { CONTROL_LABELS } from '../steps/control-labels.ts';
import { CLICK_VERBS } from '../steps/named-parts.ts';

/** Matches an English or German word for operating a control. A false match only adds a link. */
const GESTURE = new RegExp(
  `(?<!\\p{L})((${CLICK_VERBS})e?|[Dd]rag|[Hh]over|[Zz]iehe (am|an)|[Bb]utton|[Mm]en[uü]|Knopf|Schaltfläche|Rechtsklick)(?!\\p{L})`,
  'u',
);
/** The labels of the controls that change the cluster or its time. Other labels are also terms, such as Raft. */
const LABELS = new Set(
  (['faults', 'moves', 'scale', 'send', 'history', 'tools'] as const).flatMap((part) =>
    Object.entries(CONTROL_LABELS[part] ?? {}).flat(),
  ),
);

/** Prefixes a challenge with a link to the simulator, which all of it needs. */
export function asExercise(blocks: readonly Block[], url: string): Block[] {
  return [{ kind: 'note', text: [{ kind: 'link', text: t`Do this exercise in the simulator.`, url }] }, ...blocks];
}

export function withInstructionsMarked(block: Block, url: string): Block {
  const mark = (text: Text): Text => withSimulatorLink(text, url);
  if (block.kind === 'paragraph' || block.kind === 'note') return { ...block, text: mark(block.text) };
  if (block.kind === 'list') return { ...block, items: block.items.map(mark) };
  return block.kind === 'table' ? { ...block, rows: block.rows.map((row) => row.map(mark)) } : block;
}

/** Puts the link before the first sentence that has a gesture or a control's label. */
function withSimulatorLink(text: Text, url: string): Text {
  const pieces = text.flatMap((inline): Inline[] =>
    inline.kind === 'text' ? inline.text.split(/(?<=[.?!] )/).map((part) => ({ kind: 'text', text: part })) : [inline],
  );
  const first = pieces.findIndex(isInstruction);
  if (first < 0) return text;
  const start = pieces.slice(0, first).findLastIndex((piece) => /[.?!] $/.test(piece.text)) + 1;
  return pieces.toSpliced(start, 0, { kind: 'link', text: t`In the simulator`, url }, { kind: 'text', text: ': ' });
}

const isInstruction = ({ kind, text }: Inline): boolean =>
  kind === 'strong' ? LABELS.has(text) : kind === 'text' && GESTURE.test(text);
