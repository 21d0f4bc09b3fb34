/** The stage with the narrator above it. */
import { t } from '@lingui/core/macro';
import { Suspense, useEffect, useRef } from 'react';
import { retrying } from '../../worker/retrying.ts';
import { part } from '../components/part.tsx';
import { Caption } from '../features/stories/caption.tsx';
import { useComparison } from '../state/comparison.ts';
import { noteStage, useAfterFirstPicture } from '../state/first-picture.ts';
import { usePanels } from '../state/panels.ts';
import { useMissing } from '../state/still-missing.ts';
import { useWatched } from '../state/watched.ts';
import { useWorld } from '../state/world.ts';
import Stage from '../views/canvas/stage.tsx';

/** Only who compares needs it. */
const SideBySide = part(() => import('../features/comparison/side-by-side.tsx'));
const NetworkStage = part(() => import('../views/network/network-view.tsx'));
const CutStrip = part(() => import('../views/canvas/hands/cut-strip.tsx'));
const StageTools = part(() => import('../views/canvas/hands/stage-tools.tsx'));
const GoalGhosts = part(() => import('../views/canvas/goal-ghosts.tsx'));
const OrchestrationStage = part(() => import('../views/scheduler/scheduler-view.tsx'));

/** One stage, or the stages of two worlds side by side. */
export function StageOrStages({ phone = false }: { phone?: boolean }) {
  const isComparing = useComparison((state) => state.active !== null);
  if (!isComparing) return <StageView phone={phone} />;
  return (
    <Suspense fallback={null}>
      <SideBySide>
        <StageView phone />
      </SideBySide>
    </Suspense>
  );
}

export function StageView({ phone = false }: { phone?: boolean }) {
  const lens = useWorld((state) => state.lens);
  const watched = useWatched();
  const afterPicture = useAfterFirstPicture();
  const lacks = useMissing((state) => state.missing.length > 0);
  const hasLesson = usePanels((state) => state.lesson !== null);
  const hasCuts = useWorld((state) => (state.snapshot?.links?.length ?? 0) > 0);
  const content = useRef<HTMLDivElement>(null);
  const over = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    if (!afterPicture) return;
    let leave = (): void => {};
    let gone = false;
    const fetched = retrying(() => import('../views/canvas/lens-switch.ts')).then(({ LensSwitch }) => {
      if (gone || !over.current || !content.current) return;
      const lenses = new LensSwitch(over.current, content.current);
      leave = () => lenses.dispose();
    });
    // Without it the lenses follow each other at once.
    fetched.catch(() => {});
    return () => {
      gone = true;
      leave();
    };
  }, [afterPicture]);
  useEffect(noteStage, []);
  return (
    <div className="relative flex min-h-0 min-w-0 flex-1 flex-col bg-stage">
      <div className={`flex flex-none ${phone ? 'h-[58px]' : 'h-14'}`}>
        <Caption
          phone={phone}
          className={phone ? 'min-w-0 flex-1 px-[14px] pt-[6px]' : 'min-w-0 flex-1 pt-3 pr-3 pl-5'}
        />
        {afterPicture && !phone && (
          <Suspense fallback={null}>
            <StageTools />
          </Suspense>
        )}
      </div>
      <Suspense fallback={null}>{hasCuts && <CutStrip />}</Suspense>
      {hasLesson && <div className="h-7 flex-none" />}
      <div id="stage" role="tabpanel" aria-label={t`The swarm`} className="relative min-h-0 flex-1">
        <div ref={content} className="h-full">
          {watched && (lens === 'raft' || lens === 'network') ? (
            <NotTold lens={lens} />
          ) : lens === 'network' || lens === 'orchestration' ? (
            <Suspense fallback={<div aria-busy="true" />}>
              {lens === 'network' ? <NetworkStage /> : <OrchestrationStage />}
            </Suspense>
          ) : (
            <Stage />
          )}
        </div>
        <Suspense fallback={null}>{lacks && <GoalGhosts />}</Suspense>
        <canvas ref={over} className="pointer-events-none absolute inset-0 h-full w-full" width={0} />
      </div>
    </div>
  );
}

/** What a real swarm keeps to itself, said instead of drawn. */
function NotTold({ lens }: { lens: 'raft' | 'network' }) {
  const { what, instead } = notTold[lens];
  return (
    <div className="grid h-full place-content-center gap-2 px-6 text-center">
      <p className="text-lens font-semibold text-balance">{what}</p>
      <p className="max-w-[52ch] text-t2">{instead}</p>
    </div>
  );
}

const notTold = {
  raft: {
    what: t`A real swarm does not tell what its managers say to each other.`,
    instead: t`Terms, votes and log entries stay between them. Who leads and which managers can be reached is in the Cluster lens and in the bar above.`,
  },
  network: {
    what: t`A real swarm does not tell where packets go.`,
    instead: t`Its Engine API knows networks and published ports, but no traffic. A simulated swarm shows every hop.`,
  },
} as const;
