/** A slide of a talk: a statement, a break, a question, or the link and QR code of a lesson. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Stop } from '../../../course/talks/talk.ts';
import { ExperimentButton } from '../../actions/experiment-button.tsx';
import { isLoopback } from '../../actions/file-address.ts';
import { qrCode, qrSvg } from '../../components/qr-code.ts';
import { useFittedFontSize } from '../../components/use-fitted-font-size.ts';
import { ContentBlock } from '../../player/text/content-block.tsx';
import { AnsweredQuestion, OpenQuestion } from './answers.tsx';
import { usePresenter } from './presenter-state.ts';

const FONT_SIZES = [30, 28, 26, 24, 22, 20, 18, 16, 14];

export default function Slide(): JSX.Element | null {
  const talk = usePresenter((state) => state.talk);
  const position = usePresenter(({ positions, at }) => positions[at]);
  const box = useFittedFontSize(FONT_SIZES, position);
  const stop = position && talk?.stops[position.stop];
  if (!talk || !stop) return null;
  return (
    <section aria-label={t`Slide`} aria-live="polite" className="@container flex min-h-0 min-w-0 flex-1 bg-stage">
      <div
        ref={box}
        className="flex min-w-0 flex-1 flex-col justify-center-safe gap-[0.5em] overflow-y-auto px-[5%] py-3 leading-[1.2] wrap-anywhere transition-none *:flex-none **:transition-none"
      >
        <h2 className={`font-bold ${stop.kind === 'question' ? 'text-[0.8em] text-t2' : 'text-[1.35em]'}`}>
          {stop.title}
        </h2>
        {stop.kind === 'lesson' ? (
          <LessonLink stop={stop} page={talk.address ?? location.origin + location.pathname} />
        ) : (
          <Body stop={stop} />
        )}
        {stop.kind === 'question' && position.phase === 'before' && (
          <OpenQuestion predict={stop.predict} className="" />
        )}
        {stop.kind === 'question' && position.phase === 'after' && (
          <>
            <AnsweredQuestion predict={stop.predict} />
            <ExperimentButton predict={stop.predict} isMain />
          </>
        )}
      </div>
    </section>
  );
}

/** Only a break or a lesson shows its minutes. Those of other slides are just the speaker's plan. */
function Body({ stop: { kind, blocks, minutes } }: { stop: Stop }): JSX.Element {
  return (
    <div className="min-w-0 space-y-[0.5em] empty:hidden [&_img]:max-h-[9em] [&_pre]:text-[1rem] [&_table]:text-[0.8em] [&_table]:leading-tight">
      {[...blocks.entries()].map(([index, block]) => (
        <ContentBlock key={index} block={block} />
      ))}
      {minutes !== undefined && (kind === 'break' || kind === 'lesson') && (
        <p className="font-bold text-accent">{plural(minutes, { one: '# minute', other: '# minutes' })}</p>
      )}
    </div>
  );
}

function LessonLink({ stop, page }: { stop: Stop & { kind: 'lesson' }; page: string }): JSX.Element {
  const address = new URL(page);
  address.search = '';
  address.hash = '';
  address.searchParams.set('lesson', stop.lesson);
  const code = qrCode(address.href);
  return (
    <>
      <div className="flex items-center justify-between gap-[0.7em] text-[0.85em] @max-[560px]:flex-col @max-[560px]:items-start">
        <Body stop={stop} />
        {code && (
          <img
            alt={t`QR code of the link`}
            src={`data:image/svg+xml,${encodeURIComponent(qrSvg(code))}`}
            className="size-[10em] flex-none"
          />
        )}
      </div>
      <a
        href={address.href}
        target="_blank"
        rel="noreferrer"
        translate="no"
        className="font-mono text-[0.85em] font-bold"
      >
        {address.href.slice(0, -address.search.length)}
        <span className="inline-block max-w-full">{address.search}</span>
      </a>
      {isLoopback(address.hostname) && (
        <p className="text-[0.55em] text-t2">{t`This address works only on a computer that runs Swarmscope itself.`}</p>
      )}
    </>
  );
}
