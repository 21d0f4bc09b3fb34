/** Above the stage, while there is something to say: the islands that cuts have made, with what each can do; else the links that are not as usual. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useWorld } from '../../../state/world.ts';
import { type Cuts, cutsOf } from './cuts.ts';
import { namesText } from './reach.ts';

/** More are counted. */
const MOST = 4;

export default function CutStrip(): JSX.Element | null {
  const told = useWorld((state) => (state.snapshot ? linesOf(cutsOf(state.snapshot)) : ''));
  if (!told) return null;
  return (
    <section
      aria-label={t`Cut links`}
      className="flex flex-none flex-wrap items-center gap-x-5 gap-y-1 px-5 pb-1 text-small max-[720px]:px-[14px]"
    >
      {told.split('\n').map((line) => {
        const [letter = '', names, words] = line.split('\t');
        return (
          <span key={letter + names} className="flex min-h-6 items-center gap-2">
            {letter && <LetterTag letter={letter} />}
            <span>
              <b>{names}</b> {words}
            </span>
          </span>
        );
      })}
    </section>
  );
}

function linesOf({ islands, odd }: Cuts): string {
  const parted = islands.length > 1;
  const lines = parted
    ? islands.map(({ letter, machines, verdict }) => [letter, namesText(machines, 3), verdict])
    : odd.map(({ number, from, to, both, words }) => [String(number), `${from} ${both ? '↔' : '→'} ${to}`, words]);
  const more = lines.length > MOST ? [['', t`and ${lines.length - MOST} more`, parted ? t`islands` : t`links`]] : [];
  return [...lines.slice(0, MOST), ...more].map((line) => line.join('\t')).join('\n');
}

/** The sign of an island or of a link, as the stage has it. */
export function LetterTag({ letter }: { letter: string }): JSX.Element {
  const isLink = /^\d/.test(letter);
  return (
    <span
      className={`flex size-5 flex-none items-center justify-center text-caption font-bold ${
        isLink ? 'rounded-full border-[1.5px] border-t1' : 'rounded-[3px] bg-inverse text-on-inverse'
      }`}
    >
      {letter}
    </span>
  );
}
