/** What must hold of the swarm, looked at with every picture: a button that says whether it does, and the list behind it. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useRef, useState } from 'react';
import type { CheckView } from '../../../protocol/snapshot.ts';
import { useWorld } from '../../state/world.ts';

const signs: Record<CheckView['state'], string> = { holds: '✓', lags: '…', broken: '✕', idle: '–' };
const spoken: Record<CheckView['state'], string> = {
  holds: t`holds`,
  lags: t`not yet, news is on its way`,
  broken: t`broken`,
  idle: t`nothing to look at`,
};

export function ChecksButton({ phone = false }: { phone?: boolean }): JSX.Element | null {
  const checks = useWorld((state) => state.snapshot?.checks ?? null);
  const [open, setOpen] = useState(false);
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!open) return;
    const closeOutside = (event: PointerEvent) => {
      if (!place.current?.contains(event.target as Node)) setOpen(false);
    };
    document.addEventListener('pointerdown', closeOutside, true);
    return () => document.removeEventListener('pointerdown', closeOutside, true);
  }, [open]);
  // What has just broken is not to be looked for.
  const broken = checks?.filter(({ state }) => state === 'broken').length ?? 0;
  useEffect(() => {
    if (broken > 0) setOpen(true);
  }, [broken]);
  if (!checks) return null;
  const looked = checks.filter(({ state }) => state !== 'idle').length;
  const words = broken > 0 ? t`${broken} of ${looked} broken` : phone ? String(looked) : t`${looked} rules hold`;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape closes what the button in it has opened.
    <div
      ref={place}
      className="relative"
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || !open) return;
        event.stopPropagation();
        setOpen(false);
        place.current?.querySelector('button')?.focus();
      }}
    >
      <button
        type="button"
        aria-expanded={open}
        aria-label={t`What must hold: ${broken > 0 ? words : t`${looked} of ${looked} hold`}`}
        title={t`What must hold, checked with every picture`}
        onClick={() => setOpen(!open)}
        className={`flex h-8 items-center gap-[6px] rounded-control px-2 text-small whitespace-nowrap max-[720px]:h-11 ${
          broken > 0 ? 'bg-inverse font-[650] text-on-inverse' : 'text-t2 hover:bg-raise hover:text-t1'
        }`}
      >
        <span aria-hidden="true">{broken > 0 ? '✕' : '✓'}</span> {words}
      </button>
      {open && <CheckList checks={checks} phone={phone} />}
    </div>
  );
}

function CheckList({ checks, phone }: { checks: readonly CheckView[]; phone: boolean }): JSX.Element {
  return (
    <section
      aria-label={t`What must hold`}
      className={`z-20 overflow-y-auto border border-line2 bg-chrome px-4 py-3 text-small shadow-[0_8px_24px_#0006] ${
        phone ? 'fixed inset-x-2 bottom-44 max-h-[60dvh]' : 'absolute top-9 right-0 max-h-[60dvh] w-[380px]'
      }`}
    >
      <h3 className="mb-1 text-body font-[650]">{t`What must hold`}</h3>
      <p className="mb-2 text-caption text-t2">{t`Looked at with every picture. When one breaks, time stops there.`}</p>
      <ul className="flex flex-col">
        {checks.map(({ id, words, state, told }) => (
          <li key={id} className={`flex gap-3 border-t border-line py-2 ${state === 'idle' ? 'text-t3' : ''}`}>
            <span
              aria-hidden="true"
              className={`flex size-5 flex-none items-center justify-center rounded-[3px] font-bold ${
                state === 'broken' ? 'bg-inverse text-on-inverse' : ''
              }`}
            >
              {signs[state]}
            </span>
            <span className="min-w-0">
              <span className={state === 'broken' ? 'font-[650]' : ''}>{words}.</span>
              <span className="sr-only"> {spoken[state]}:</span>{' '}
              <span className={`block ${state === 'idle' ? '' : 'text-t2'}`}>{told}</span>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
