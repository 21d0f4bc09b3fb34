/** Plays one run, or two side by side, in the ordinary picture. Each is a page in an iframe, with its own port. */

import { t } from '@lingui/core/macro';
import { Pause, Play, RotateCcw } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { figureOf, isTime } from '../../../diagnosis/what-if/differences.ts';
import type { Measure } from '../../../protocol/outcome.ts';
import type { Question, Run, RunRef, WatchedSpan } from '../../../protocol/what-if.ts';
import { Button } from '../../components/button.tsx';
import { TabList } from '../../components/tabs.tsx';
import { decimalText } from '../../narration/time-text.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { useCluster, type ViewId } from '../../state/cluster-store.ts';
import type { FrameControls } from '../../state/comparison.ts';
import { frameSource } from '../../state/frame-source.ts';
import { call, openComparisonPort } from '../../state/worker-client.ts';
import { exportsOf } from '../../views/shared/export/both-sides.ts';
import { sideBySide } from '../../views/shared/export/side-by-side.ts';
import { figureText, measureTitle } from './answer-words.ts';
import { masked } from './download.ts';
import { ExportButtons } from './export-buttons.tsx';
import { Footer, Header, Headline } from './parts.tsx';
import { useWork } from './use-work.ts';

interface Props {
  title: string;
  question: Question;
  dots: readonly RunRef[];
  /** The name of each variant. */
  labels: readonly string[];
  measures: readonly Measure[];
  view: ViewId;
  onBack(): void;
}

/** Two runs play at a steady speed, since auto speed could suit only one. They take at most about this long. */
const PAIR_SECONDS = 25;

export function Watch({ title, question, dots, labels, measures, view, onBack }: Props): JSX.Element {
  const [controls, setControls] = useState<(FrameControls | undefined)[]>([]);
  const [now, setNow] = useState<{ at: number; isPlaying: boolean } | null>(null);
  const [side, setSide] = useState('0');
  const isPhone = useIsPhone();
  const { value: watched, failure } = useWork(JSON.stringify([question, dots]), async () => {
    const { watched: runs } = await call({ call: 'what-if-watch', question, dots });
    window.swarmscopeWatched = runs?.map((_, index) => {
      const { port1, port2 } = new MessageChannel();
      openComparisonPort(port2, index);
      const attach = (store: typeof useCluster, own: FrameControls): (() => void) => {
        store.getState().setView(view);
        store.getState().setTheme(useCluster.getState().theme);
        setControls((before) => Object.assign([...before], { [index]: own }));
        if (index > 0) return () => {};
        return store.subscribe(({ time }) => setNow({ at: time.now, isPlaying: time.playing }));
      };
      return { port: port1, left: useCluster, attach };
    });
    return runs;
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the runs end with the page that shows them.
  useEffect(() => () => void call({ call: 'what-if-watch', question, dots: [] }), []);

  const span = watched?.[0]?.span;
  const clock = dots.every((_, index) => controls[index]) ? controls[0] : undefined;
  const hasEnded = Boolean(span && now && now.at >= span.end);
  const seek = (at: number): Promise<unknown> | undefined => clock?.call({ call: 'look', target: { at } });
  const play = async (from?: number): Promise<void> => {
    if (!span) return;
    if (from !== undefined) await seek(from);
    const pace = dots.length > 1 && {
      autoSlow: false,
      speed: Math.max(1, (span.end - span.from) / 1e6 / PAIR_SECONDS),
    };
    clock?.send({ type: 'time', playing: true, pauseAt: span.end, ...pace });
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: it plays once, when all pictures are there.
  useEffect(() => void play(), [clock]);

  const elapsed = span && now ? (now.at - span.actionAt) / 1e6 : -1;
  const names = dots.map(({ variant }) => labels[variant]!);
  return (
    <>
      <Header back={{ label: t`Back to the answer`, go: onBack }}>{title}</Header>
      {failure && <Headline isFailure text={t`This run cannot be shown.`} rest={failure} />}
      {isPhone && dots.length > 1 && (
        <TabList
          name={t`Side`}
          controls="watched-runs"
          tabs={names.map((label, index) => ({ id: String(index), label }))}
          active={side}
          onChange={setSide}
          className="flex-none"
        />
      )}
      <div id="watched-runs" className="relative mt-1 flex min-h-80 flex-1 gap-3">
        {watched?.map(({ run }, index) => (
          <section
            key={names[index]}
            aria-label={names[index]}
            className={`flex min-w-0 flex-1 flex-col overflow-hidden rounded-area bg-card shadow-card phone:absolute phone:inset-0 ${isPhone && side !== String(index) ? 'invisible' : ''}`}
          >
            <Figures
              name={names[index]!}
              isChanged={dots[index]!.variant > 0}
              run={run}
              shown={watched.map((one) => one.run)}
              measures={measures}
              elapsed={hasEnded ? Number.POSITIVE_INFINITY : elapsed}
            />
            <iframe title={names[index]} {...frameSource(index)} className="min-h-0 w-full flex-1" />
          </section>
        ))}
        {!clock && !failure && <p className="absolute inset-x-0 top-1/2 text-center text-t2">{t`Loading…`}</p>}
      </div>
      {span && clock && (
        <Footer>
          {now?.isPlaying ? (
            <Button
              autoFocus
              size="large"
              icon={Pause}
              onClick={() => clock.send({ type: 'time', playing: false })}
              className="w-28"
            >{t`Pause`}</Button>
          ) : (
            <Button
              autoFocus
              size="large"
              icon={hasEnded ? RotateCcw : Play}
              onClick={() => void play(hasEnded ? span.from : undefined)}
              className="w-28"
            >
              {hasEnded ? t`Replay` : t`Play`}
            </Button>
          )}
          <Scrubber span={span} at={now?.at ?? span.from} onSeek={seek} />
          <ExportButtons
            picture={async () =>
              sideBySide(
                await Promise.all(
                  controls.map((one) => exportsOf(one!).then((side) => side.viewCanvas(undefined, masked))),
                ),
                await masked(names),
              )
            }
            variants={watched!.map(({ run }, index) => ({ name: names[index]!, runs: [run] }))}
          />
        </Footer>
      )}
    </>
  );
}

function Scrubber({ span, at, onSeek }: { span: WatchedSpan; at: number; onSeek(at: number): unknown }): JSX.Element {
  const text = `${decimalText((at - span.actionAt) / 1e6, 1)} s`;
  const steps = 200;
  const length = span.end - span.from;
  return (
    <>
      <input
        type="range"
        aria-label={t`Time since the action`}
        aria-valuetext={text}
        max={steps}
        value={Math.round((steps * (at - span.from)) / length)}
        onChange={({ target }) => onSeek(span.from + Math.round((length * target.valueAsNumber) / steps))}
        className="h-9 min-w-32 flex-1 cursor-pointer accent-accent"
      />
      <span className="w-16 text-right text-prominent font-semibold">{text}</span>
    </>
  );
}

/** Each figure appears when its time has come, and a count at the end. */
function Figures(props: {
  name: string;
  isChanged: boolean;
  run: Run;
  /** The runs of both sides, which share their titles. */
  shown: Run[];
  measures: readonly Measure[];
  elapsed: number;
}): JSX.Element {
  const { name, isChanged, run, shown, measures, elapsed } = props;
  return (
    <div aria-live="polite" className="flex flex-none gap-x-4 px-4 py-1 text-small text-t2 phone:gap-x-2 phone:px-2">
      <h3
        className={`w-28 flex-none self-center text-large leading-tight font-bold wrap-anywhere phone:sr-only ${isChanged ? 'text-accent' : 'text-t1'}`}
      >
        {name}
      </h3>
      {measures.map((measure) => {
        const own = figureOf(run, measure);
        const figure = own ?? Number.POSITIVE_INFINITY;
        const text = own === undefined ? t`does not apply` : figureText(measure, figure);
        const isKnown = elapsed >= (isTime(measure) ? figure : Number.POSITIVE_INFINITY);
        // Each side may wait for other nodes.
        const runs = measure === 'noticed' && own !== undefined ? [run] : shown;
        return (
          <p key={measure} className="flex min-w-0 flex-col justify-between">
            <span className="leading-tight">{measureTitle(measure, [{ runs }])}</span>{' '}
            <b className="text-large text-t1">{isKnown ? text : '…'}</b>
          </p>
        );
      })}
    </div>
  );
}
