/** One task in the task history, as a bar of the states that it went through, and the legend for those bars. */
import { t } from '@lingui/core/macro';
import { Check, type LucideIcon, Square, X } from 'lucide-react';
import type { ComponentProps, JSX } from 'react';
import { shortImageName, taskStateText } from '../../../diagnosis/words/docker-terms.ts';
import type { TaskStateName } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { taskWithId } from '../../state/rows.ts';
import { useTaskStyle } from '../parts/task-style.ts';
import { TASK_SURFACE } from '../shared/hue-style.ts';
import { objectProps, useEmphasis } from '../shared/objects/object-props.ts';
import type { TaskLook } from '../shared/task-condition.ts';
import type { Bar, Lane, Phase, Segment } from './slot-lanes.ts';
import { Legend, type LegendItem, textWidth } from './time-chart.tsx';
import type { TimeWindow } from './time-window.ts';

/** Returns the task's state as `docker service ps` spells it, with its node. */
export function barSummary({ end, segments, machine }: Bar): string {
  const state = taskStateText(end?.state ?? segments.at(-1)?.state ?? 'new');
  return machine ? t`${state} on ${machine}` : state;
}

const LOOKS: Record<Phase, TaskLook> = {
  planned: 'pending',
  working: 'starting',
  running: 'running',
  stopping: 'stopping',
};

const PHASE_MARKS: Partial<Record<Phase, string>> = {
  working: 'border-solid!',
  stopping: 'bg-[linear-gradient(to_top_right,var(--stripe)_50%,transparent_50%)]',
};

/** Paints a phase like a task's square. Starting and stopping get marks, as a bar may have no space for text. */
function PhaseBox(props: { phase: Phase; hueIndex: number; outdated?: boolean } & ComponentProps<'div'>): JSX.Element {
  const { phase, hueIndex, outdated, className, style, ...rest } = props;
  const colours = useTaskStyle({ look: LOOKS[phase], hueIndex, outdated }, 'square');
  return (
    <div
      {...rest}
      className={`${TASK_SURFACE} rounded-xs! ${PHASE_MARKS[phase] ?? ''} ${className}`}
      style={{ ...style, ...colours }}
    />
  );
}

function endIcon(state: TaskStateName): { Icon: LucideIcon; className: string } {
  if (state === 'complete') return { Icon: Check, className: 'text-t1' };
  if (state === 'shutdown' || state === 'remove') return { Icon: Square, className: 'fill-t1 p-0.5 text-t1' };
  return { Icon: X, className: 'z-2! rounded-full bg-danger text-on-inverse' };
}

function EndMark({ state, className = '' }: { state: TaskStateName; className?: string }): JSX.Element {
  const { Icon, className: colors } = endIcon(state);
  return <Icon size={14} strokeWidth={3} aria-hidden="true" className={`${colors} ${className}`} />;
}

/** Joins neighbouring segments of one phase. The result has the later segment's state, unless that one is shorter. */
function mergePhases(segments: readonly Segment[]): Segment[] {
  const merged: Segment[] = [];
  for (const segment of segments) {
    const previous = merged.at(-1)?.phase === segment.phase ? merged.pop() : undefined;
    const isShortEnd = previous && segment.to !== null && segment.to - segment.from < segment.from - previous.from;
    merged.push({
      ...segment,
      state: isShortEnd ? previous.state : segment.state,
      from: previous?.from ?? segment.from,
    });
  }
  return merged;
}

export function TaskBar(props: { bar: Bar; lane: Lane; window: TimeWindow; hueIndex: number }): JSX.Element {
  const { bar, lane, window, hueIndex } = props;
  const { x, now } = window;
  const emphasis = useEmphasis(`task:${bar.task}`);
  const left = x(bar.segments[0]?.from ?? bar.end?.at ?? now);
  const isShared = lane.bars.some(({ overlapsPrevious }) => overlapsPrevious);
  const halfOfRow = bar.overlapsPrevious ? 'top-1/2 bottom-px' : 'top-px bottom-1/2';
  const position = isShared ? halfOfRow : 'inset-y-[18%]';
  const outline = emphasis === 'selected' ? 'outline-2' : 'outline-1';
  const image = useCluster(({ snapshot }) => taskWithId(snapshot, bar.task)?.image);
  const names = [image && `${bar.machine}, ${shortImageName(image)}`, bar.machine];
  const summary = barSummary(bar);
  return (
    <div
      {...objectProps(`task:${bar.task}`)}
      data-hint={bar.creationReason ? `${summary}. ${bar.creationReason}` : summary}
      className={`absolute cursor-pointer outline-t1 ${position} ${emphasis ? outline : ''}`}
      style={{ left, width: Math.max(2, x(bar.end?.at ?? now) - left) }}
    >
      {mergePhases(bar.segments)
        .filter(({ to }) => to === null || to > window.from)
        .map(({ phase, state, from, to }) => {
          const width = Math.max(2, x(to ?? now) - x(from));
          const stateTexts = state === 'pending' || state === 'starting' ? [taskStateText(state)] : [];
          const texts = phase === 'running' ? names : stateTexts;
          const text = texts.find((one) => one && textWidth(one) + 16 < width);
          return (
            <PhaseBox
              key={`${state} ${from}`}
              phase={phase}
              hueIndex={hueIndex}
              outdated={!bar.isNew}
              data-hint={
                phase === 'planned' || phase === 'working'
                  ? [taskStateText(state), bar.creationReason].filter(Boolean).join('. ')
                  : undefined
              }
              className="absolute inset-y-0 flex items-center text-small/3 whitespace-nowrap"
              style={{ left: x(from) - left, width }}
            >
              {text && <span className="pl-2">{text}</span>}
            </PhaseBox>
          );
        })}
      {bar.end && <EndMark state={bar.end.state} className="absolute top-1/2 -right-1.5 z-[1] -translate-y-1/2" />}
    </div>
  );
}

const END_STATES = ['failed', 'shutdown', 'complete'] as const;

export function BarLegend({ hueIndex }: { hueIndex: number }): JSX.Element {
  const box = (phase: Phase, outdated = false): JSX.Element => (
    <PhaseBox phase={phase} hueIndex={hueIndex} outdated={outdated} className="size-3" />
  );
  // Docker's own task states, such as Running, stay English.
  const items: LegendItem[] = [
    [t`Waiting`, box('planned')],
    [t`Starting`, box('working')],
    ['Running', box('running')],
    [t`Old version`, box('running', true)],
    [t`To be stopped`, box('stopping')],
    ...END_STATES.map((state): LegendItem => [taskStateText(state), <EndMark key={state} state={state} />]),
  ];
  return <Legend items={items} />;
}
