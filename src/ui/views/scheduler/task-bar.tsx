/** One task in the task history, as a bar of the states that it went through, and the legend for those bars. */
import { t } from '@lingui/core/macro';
import { Check, type LucideIcon, Square, X } from 'lucide-react';
import type { CSSProperties, JSX } from 'react';
import { shortImageName, taskStateText } from '../../../diagnosis/words/docker-terms.ts';
import type { TaskStateName } from '../../../protocol/snapshot.ts';
import type { Identity } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { taskWithId } from '../../state/rows.ts';
import { objectProps, useEmphasis } from '../canvas/objects/object-props.ts';
import type { Bar, Lane, Phase, Stretch } from './slot-lanes.ts';
import { textWidth } from './time-chart.tsx';
import type { TimeWindow } from './time-window.ts';

/** Returns the task's state as `docker service ps` spells it, with its node. */
export function barSummary({ end, stretches, machine }: Bar): string {
  const state = taskStateText(end?.state ?? stretches.at(-1)?.state ?? 'new');
  return machine ? t`${state} on ${machine}` : state;
}

function phaseStyle(phase: Phase, isCurrentSpec: boolean, { fill, edge, ink }: Identity): CSSProperties {
  const tint = (percent: number): string => `color-mix(in srgb, ${fill} ${percent}%, var(--card))`;
  switch (phase) {
    case 'planned':
      return { border: `1px dashed ${edge}`, background: 'var(--card)' };
    case 'working':
      return { border: `1px solid ${edge}`, background: 'var(--card)' };
    case 'running':
      return isCurrentSpec
        ? { border: `1px solid ${edge}`, background: fill, color: ink }
        : { border: `1px solid ${edge}`, background: tint(30) };
    case 'stopping':
      return {
        border: `1px solid ${edge}`,
        background: `linear-gradient(to top right, ${tint(70)} 50%, var(--card) 50%)`,
      };
  }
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

/** Joins neighbouring stretches of one phase, which keep the later state unless it was only a short end. */
function mergePhases(stretches: readonly Stretch[]): Stretch[] {
  const merged: Stretch[] = [];
  for (const stretch of stretches) {
    const previous = merged.at(-1)?.phase === stretch.phase ? merged.pop() : undefined;
    const isShortEnd = previous && stretch.to !== null && stretch.to - stretch.from < stretch.from - previous.from;
    merged.push({
      ...stretch,
      state: isShortEnd ? previous.state : stretch.state,
      from: previous?.from ?? stretch.from,
    });
  }
  return merged;
}

export function TaskBar(props: { bar: Bar; lane: Lane; window: TimeWindow; look: Identity }): JSX.Element {
  const { bar, lane, window, look } = props;
  const { x, now } = window;
  const emphasis = useEmphasis(`task:${bar.task}`);
  const left = x(bar.stretches[0]?.from ?? bar.end?.at ?? now);
  const isShared = lane.bars.some(({ overlapsPrevious }) => overlapsPrevious);
  const position = !isShared ? 'inset-y-[18%]' : bar.overlapsPrevious ? 'top-1/2 bottom-px' : 'top-px bottom-1/2';
  const image = useCluster(({ snapshot }) => taskWithId(snapshot, bar.task)?.image);
  const names = [image && `${bar.machine}, ${shortImageName(image)}`, bar.machine];
  const summary = barSummary(bar);
  return (
    <div
      {...objectProps(`task:${bar.task}`)}
      data-hint={bar.why ? `${summary}. ${bar.why}` : summary}
      className={`absolute cursor-pointer outline-t1 ${position} ${emphasis === 'selected' ? 'outline-2' : emphasis ? 'outline-1' : ''}`}
      style={{ left, width: Math.max(2, x(bar.end?.at ?? now) - left) }}
    >
      {mergePhases(bar.stretches)
        .filter(({ to }) => to === null || to > window.from)
        .map(({ phase, state, from, to }) => {
          const width = Math.max(2, x(to ?? now) - x(from));
          const texts =
            phase === 'running' ? names : state === 'pending' || state === 'starting' ? [taskStateText(state)] : [];
          const text = texts.find((one) => one && textWidth(one) + 16 < width);
          return (
            <div
              key={`${state} ${from}`}
              data-hint={
                phase === 'planned' || phase === 'working'
                  ? [taskStateText(state), bar.why].filter(Boolean).join('. ')
                  : undefined
              }
              className="absolute inset-y-0 flex items-center text-small/3 whitespace-nowrap"
              style={{ left: x(from) - left, width, ...phaseStyle(phase, bar.isNew, look) }}
            >
              {text && <span className="pl-2">{text}</span>}
            </div>
          );
        })}
      {bar.end && <EndMark state={bar.end.state} className="absolute top-1/2 -right-1.5 z-[1] -translate-y-1/2" />}
    </div>
  );
}

export function BarLegend({ look }: { look: Identity }): JSX.Element {
  const phases: [label: string, phase: Phase, isCurrentSpec: boolean][] = [
    [t`Waiting`, 'planned', true],
    ['Starting', 'working', true],
    ['Running', 'running', true],
    [t`Old version`, 'running', false],
    [t`To be stopped`, 'stopping', true],
  ];
  const ends: [label: string, state: TaskStateName][] = [
    ['Failed', 'failed'],
    ['Shutdown', 'shutdown'],
    ['Complete', 'complete'],
  ];
  const item = 'flex items-center gap-1 whitespace-nowrap';
  return (
    <ul
      aria-label={t`Legend`}
      className="flex flex-none flex-wrap gap-x-2.5 px-4 py-1 in-data-compact:py-px text-small text-t2"
    >
      {phases.map(([label, phase, isCurrentSpec]) => (
        <li key={label} className={item}>
          <span className="size-3" style={phaseStyle(phase, isCurrentSpec, look)} />
          {label}
        </li>
      ))}
      {ends.map(([label, state]) => (
        <li key={label} className={item}>
          <EndMark state={state} />
          {label}
        </li>
      ))}
    </ul>
  );
}
