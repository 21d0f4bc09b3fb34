/** A kept lesson types the class's lines again, so it also needs values that no request holds. */

import { isChange } from '../../sandbox/history/action-log.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { PrivateValues } from '../../stacks/masking/private-values.ts';

/**
 * Returns the variables that later went into a name, image or number of a request, and the private lines that name a
 * file which a later line uses. `masked` are the same inputs with placeholders.
 */
export function neededByLines(
  inputs: readonly RecordedInput[],
  masked: readonly RecordedInput[],
  values: PrivateValues,
): string[] {
  const typed = inputs.flatMap((input, index) =>
    input.kind === 'note' && input.note.is === 'typed' ? { index, note: input.note } : [],
  );
  const wordsOf = (text: string): string[] => text.match(/[\w.-]+/g) ?? [];
  return typed.flatMap(({ index, note }, at) => {
    const ended = inputs.find(
      (one, later) => later > index && one.kind === 'note' && one.note.is === 'ended' && one.note.line === note.line,
    );
    if (ended?.kind === 'note' && ended.note.is === 'ended' && ended.note.exit !== 0) return [];
    return values.listedIn({ inputs: [inputs[index], ended] }).filter((value) => {
      const { holder } = values.found.get(value) ?? {};
      if (holder?.kind === 'variable') return JSON.stringify(masked.slice(index).filter(isChange)).includes(value);
      if (holder?.kind !== 'line') return false;
      const later = new Set(typed.slice(at + 1).flatMap((one) => wordsOf(one.note.command)));
      return wordsOf(value)
        .slice(1)
        .some((word) => later.has(word) && /^[^-\d]/.test(word) && !/^docker/.test(value));
    });
  });
}
