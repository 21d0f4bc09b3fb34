/** Says what stands beside each line of a file that tasks run. */

import { plural, t } from '@lingui/core/macro';
import type { CodeLine, FileInside, RequestLines } from '../../../../protocol/code-lines.ts';
import type { Micros } from '../../../../protocol/events.ts';
import type { Exchange } from '../../../../protocol/request-story.ts';
import type { Followed } from '../../../state/followed.ts';
import type { Shorten } from '../../../views/shared/task-names.ts';

export interface LineNote {
  line: number;
  text: string;
  /** The longer form, for a pointer that rests on it. */
  title?: string;
  /** `fault` and `current` also tint the line. */
  tone: 'value' | 'plain' | 'fault' | 'current';
}

/** A request that has been open this long is held up. Shorter waits would flicker while time plays. */
const HELD_UP: Micros = 1_000_000;
const VALUE_LENGTH = 44;

const shortened = (text: string): string => (text.length > VALUE_LENGTH ? `${text.slice(0, VALUE_LENGTH)}…` : text);

export function notesOfTasks(inside: FileInside, text: string, isPlaying: boolean): LineNote[] {
  const ports = inside.tasks.flatMap(({ listens }) => listens.map(({ line }) => line));
  return [
    ...requestNotes(inside, isPlaying),
    ...[...new Set(ports)].map((line): LineNote => ({ line, text: t`listens`, tone: 'plain' })),
    ...valueNotes(inside, text.split('\n')),
  ];
}

function requestNotes({ tasks, now }: FileInside, isPlaying: boolean): LineNote[] {
  const open = tasks.flatMap(({ name, requests }) =>
    requests.flatMap(({ waits, threw, last, since }) => {
      const isHeldUp = now - since >= HELD_UP;
      const kind = waits ? 'waits' : threw ? 'threw' : 'left';
      return isHeldUp || !isPlaying ? [{ name, kind, line: (waits ?? threw ?? last)!.line, isHeldUp }] : [];
    }),
  );
  return [...Map.groupBy(open, ({ kind, line }) => `${kind} ${line}`).values()].map((group) => {
    const { kind, line } = group[0]!;
    const count = group.length;
    const byTask = [...Map.groupBy(group, ({ name }) => name)].map(([name, { length }]) => `${name}: ${length}`);
    const text =
      kind === 'waits'
        ? plural(count, { one: '# waits here', other: '# wait here' })
        : kind === 'threw'
          ? plural(count, { one: '# failed here, unanswered', other: '# failed here, unanswered' })
          : plural(count, { one: '# came here, unanswered', other: '# came here, unanswered' });
    return { line, text, title: byTask.join(', '), tone: group.some(({ isHeldUp }) => isHeldUp) ? 'fault' : 'plain' };
  });
}

function valueNotes({ tasks }: FileInside, lines: readonly string[]): LineNote[] {
  const values = tasks
    .flatMap(({ name: task, variables }) => variables.map((variable) => ({ ...variable, task })))
    // A compiler has variables of its own.
    .filter(({ name, line }) => lines[line - 1]?.includes(name));
  return [...Map.groupBy(values, ({ line }) => line)].flatMap(([line, inLine]) => {
    const byName = Map.groupBy(inLine, ({ name }) => name);
    return [...byName].flatMap(([name, group]): LineNote[] => {
      const count = group.length;
      const first = group[0]!;
      // Values that are cut may differ in the rest.
      const isShared =
        count > 1 &&
        count === tasks.length &&
        group.every(({ value }) => value === first.value && !value.includes('…'));
      return (isShared ? [{ ...first, task: t`all ${count}` }] : group).map(({ task, value }) => ({
        line,
        text: `${task}: ${byName.size > 1 ? `${name} = ` : ''}${shortened(value)}`,
        title: `${name} = ${value}`,
        tone: 'value',
      }));
    });
  });
}

/** A note of a followed request, in any file. */
export type PlacedNote = Omit<LineNote, 'line'> & { place: CodeLine };

/** Marks what the story has shown so far. Its current step has the tone `current`, or `fault`. */
export function notesOfStory(
  { story: { steps, exchanges }, index, step }: Followed,
  shorten: Shorten = String,
): PlacedNote[] {
  const past = steps.slice(0, index + 1);
  const isOver = step.kind === 'recap';
  const notes = exchanges.flatMap((exchange, number): PlacedNote[] => {
    const own = past.filter((one) => one.exchange === number);
    const isCurrent = !isOver && step.exchange === number;
    const tone = isCurrent ? 'current' : 'plain';
    const hasEnded =
      isOver || (own.at(-1)?.kind === 'drop' ? isLast(own.at(-1)!) : own.some(({ kind }) => kind === 'reply'));
    return [
      ...(own.length > 0 ? callNotes(exchange, tone, shorten) : []),
      ...(hasEnded ? endNotes(exchange.flow.lines ?? {}, exchange.ended?.status, tone) : []),
    ];
  });
  function isLast(one: (typeof steps)[number]): boolean {
    return steps.findLast(({ exchange, kind }) => exchange === one.exchange && kind !== 'recap') === one;
  }
  // A line that makes several calls to one server has one note.
  const groups = Map.groupBy(notes, ({ place, text }) => `${place.digest} ${place.line} ${text}`);
  return [...groups.values()].map((group) => group.find(({ tone }) => tone === 'current') ?? group[0]!);
}

function callNotes(
  { calledFrom, server, flow, kind }: Exchange,
  tone: LineNote['tone'],
  shorten: Shorten,
): PlacedNote[] {
  const target = server ? shorten(server.name) : flow.target.host;
  return calledFrom && kind !== 'lookup' ? [{ place: calledFrom, text: t`calls ${target}`, tone }] : [];
}

/** `status` is 0 or absent if there was no answer. */
function endNotes(lines: RequestLines, status: number | undefined, tone: LineNote['tone']): PlacedNote[] {
  const { waits, threw, answered, last } = lines;
  const notes: PlacedNote[] = [];
  if (threw) notes.push({ place: threw, text: t`throws`, title: threw.error, tone: 'fault' });
  if (answered) notes.push({ place: answered, text: status ? t`answers ${status}` : t`answers`, tone });
  if (waits) notes.push({ place: waits, text: t`waits here`, tone: 'fault' });
  if (notes.length === 0 && last) notes.push({ place: last, text: t`last ran here`, tone: status ? tone : 'fault' });
  return notes;
}
