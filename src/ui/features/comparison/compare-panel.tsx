/** What two worlds side by side have to say: what is compared, moves to make on both, and how the two differ now, in words. */
import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import { useMemo, useState } from 'react';
import { IconButton } from '../../components/icon-button.tsx';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { endComparison, makeMove, selectBoth, setBoth, useComparison } from '../../state/comparison.ts';
import { useWorld } from '../../state/world.ts';
import { type Difference, differences } from './differences.ts';

/** More lines than this are a list nobody reads. */
const SHOWN = 40;

export default function ComparePanel() {
  const active = useComparison((state) => state.active);
  const both = useComparison((state) => state.both);
  if (!active) return null;
  return (
    <section
      aria-label={t`Comparison`}
      className="flex max-h-[68%] min-h-0 flex-none flex-col border-b border-line max-[720px]:max-h-none max-[720px]:flex-1 max-[720px]:border-b-0"
    >
      <header className="flex items-start gap-3 px-5 pt-3 max-[720px]:px-[14px] max-[720px]:pt-0">
        <div className="min-w-0 flex-1">
          <h2 className="text-heading font-[650]">{active.title}</h2>
          <p className="text-small text-t2">{active.about}</p>
        </div>
        <IconButton
          icon={X}
          name={t`End the comparison`}
          onClick={() => void endComparison()}
          className="-mr-2 size-8 max-[720px]:size-11"
        />
      </header>
      <ScrollRegion name={t`What differs`} className="min-h-0 flex-1 overflow-y-auto px-5 pb-3 max-[720px]:px-[14px]">
        <label className="mt-2 flex items-center gap-2 text-small text-t2 max-[720px]:min-h-11">
          <input
            type="checkbox"
            checked={both}
            onChange={(event) => void setBoth(event.target.checked)}
            className="size-4 accent-(--t1)"
          />
          {t`what I do is done to both`}
        </label>
        <Moves />
        <Repeated />
        <DifferenceList left={active.left} right={active.right} />
      </ScrollRegion>
    </section>
  );
}

function Moves() {
  const moves = useComparison((state) => state.active?.moves ?? []);
  const [busy, setBusy] = useState('');
  if (moves.length === 0) return null;
  return (
    <fieldset aria-label={t`Moves on both sides`} className="mt-2 flex flex-wrap gap-2">
      {moves.map((move) => (
        <button
          key={move.label}
          type="button"
          disabled={busy === move.label}
          onClick={() => {
            setBusy(move.label);
            void makeMove(move).finally(() => setBusy(''));
          }}
          className="inline-flex min-h-7 items-center rounded-control border border-line2 px-[10px] text-left text-small hover:bg-raise max-[720px]:min-h-11"
        >
          {move.label}
        </button>
      ))}
    </fieldset>
  );
}

/** The last command that the other side was given, too, if it said no there. */
function Repeated() {
  const repeated = useComparison((state) => state.repeated);
  const right = useComparison((state) => state.active?.right);
  if (!repeated || repeated.exit === 0) return null;
  return (
    <p role="status" className="mt-2 border-l-2 border-t1 pl-3 text-small">
      <b className="font-[650]">
        {t`On`} {right}:
      </b>{' '}
      <code className="font-mono break-words">{repeated.screen.trim() || `exit ${repeated.exit}`}</code>
    </p>
  );
}

function DifferenceList({ left, right }: { left: string; right: string }) {
  const other = useComparison((state) => state.right);
  const found = useMemo(() => {
    const own = useWorld.getState().snapshot;
    return own && other ? differences(own, other) : [];
  }, [other]);
  return (
    <>
      <h3 className="mt-3 text-body font-[650]" aria-live="polite">
        {found.length === 0
          ? t`No difference now.`
          : `${found.length} ${found.length === 1 ? t`difference` : t`differences`}`}
      </h3>
      {found.length > 0 && (
        <table className="mt-1 w-full table-fixed border-collapse text-small">
          <thead>
            <tr className="text-left text-caption text-t3">
              <th scope="col" className="w-[27%] font-normal">
                {t`what`}
              </th>
              <th scope="col" className="font-normal">
                {left}
              </th>
              <th scope="col" className="font-normal">
                {right}
              </th>
            </tr>
          </thead>
          <tbody>
            {found.slice(0, SHOWN).map((one) => (
              <Row key={one.what} difference={one} />
            ))}
          </tbody>
        </table>
      )}
      {found.length > SHOWN && (
        <p className="text-caption text-t3">
          {t`and`} {found.length - SHOWN} {t`more`}
        </p>
      )}
    </>
  );
}

function Row({ difference }: { difference: Difference }) {
  const { what, left, right, refs } = difference;
  const isThing = refs.left !== null || refs.right !== null;
  return (
    <tr className="border-t border-line align-top">
      <th scope="row" className="py-[3px] pr-2 text-left font-[650] break-words">
        {isThing ? (
          <button
            type="button"
            onClick={() => selectBoth(refs)}
            className="text-left underline decoration-line2 underline-offset-2 hover:decoration-t1"
          >
            {what}
          </button>
        ) : (
          what
        )}
      </th>
      <td className="py-[3px] pr-2 break-words text-t2">{left}</td>
      <td className="py-[3px] break-words text-t2">{right}</td>
    </tr>
  );
}
