/**
 * Shows what a lesson's step still lacks as dashed outlines over any view. What belongs to a node appears in or on that node, and the
 * rest in a corner. Each outline disappears when its goal is reached.
 */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { type UnmetGoal, unmetGoalText } from '../../../../content/lessons/unmet-goal-text.ts';
import { serviceIdentity } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import type { Box } from '../../../state/geometry.ts';
import { useUnmetGoals } from '../../../state/unmet-goals.ts';
import { type ObjectBoxes, useObjectBoxes } from '../objects/object-boxes.ts';
import { freeSlot } from './free-slot.ts';

export default function GoalGhosts(): JSX.Element | null {
  const missing = useUnmetGoals((state) => state.missing);
  const view = useCluster((state) => state.view);
  const boxes = useObjectBoxes();
  // The Raft view shows no tasks or services.
  const shown = missing.filter(({ kind, service }) => view !== 'raft' || (kind !== 'task' && service === null));
  if (shown.length === 0) return null;
  const nodes = [...new Set(shown.flatMap(({ on }) => (on !== null && boxes.has(`machine:${on}`) ? [on] : [])))];
  const unplaced = shown.filter(({ on }) => on === null || !nodes.includes(on));
  return (
    <section aria-label={t`Still missing`} className="pointer-events-none absolute inset-0 overflow-hidden text-small">
      {nodes.map((name) => (
        <OnNode
          key={name}
          node={boxes.get(`machine:${name}`)!}
          boxes={boxes}
          missing={shown.filter(({ on }) => on === name)}
        />
      ))}
      {unplaced.length > 0 && (
        <div className="absolute right-3 bottom-0 flex max-w-[60%] flex-wrap items-center justify-end gap-x-2 gap-y-1 rounded-control bg-stage p-0.5">
          <span aria-hidden="true" className="pl-1 text-t2">{t`Still missing`}</span>
          {unplaced.map((one) => (
            <Ghost key={unmetGoalText(one)} missing={one} label={unmetGoalText(one)} />
          ))}
        </div>
      )}
    </section>
  );
}

/** Puts the first missing task where the node's next task would go, and everything else on the node's upper edge. */
function OnNode({
  node,
  boxes,
  missing,
}: {
  node: Box;
  boxes: ObjectBoxes;
  missing: readonly UnmetGoal[];
}): JSX.Element {
  const task = missing.find(({ kind }) => kind === 'task');
  const slot = task && freeSlot(node, boxes);
  const onEdge = missing.filter((one) => !slot || one !== task);
  return (
    <>
      {task && slot && (
        <div className="absolute grid" style={{ left: slot.x, top: slot.y, minWidth: slot.w, height: slot.h }}>
          <Ghost missing={task} label={shortLabel(task)} />
        </div>
      )}
      <div
        className="absolute flex -translate-x-1/2 -translate-y-[70%] gap-1"
        style={{ left: node.x + node.w / 2, top: Math.max(16, node.y) }}
      >
        {onEdge.map((one) => (
          <Ghost key={unmetGoalText(one)} missing={one} label={shortLabel(one)} />
        ))}
      </div>
    </>
  );
}

/** Leaves out the node, which the position shows. */
function shortLabel({ kind, count, service, words }: UnmetGoal): string {
  if (kind === 'manager') return t`Manager`;
  if (kind === 'wish') return [service, words].filter(Boolean).join(' ');
  return count > 1 ? `${count} × ${service}` : (service ?? '');
}

/** A missing task has its service's colour; a service that does not exist yet gets the next free one. */
function Ghost({ missing, label }: { missing: UnmetGoal; label: string }): JSX.Element {
  const colour = useCluster(({ snapshot, theme }) => {
    if (missing.kind !== 'task') return 'var(--t2)';
    const services = snapshot?.services ?? [];
    const next = 1 + Math.max(-1, ...services.map(({ hueIndex }) => hueIndex));
    return serviceIdentity(services.find(({ name }) => name === missing.service)?.hueIndex ?? next, theme).edge;
  });
  return (
    <span
      className="grid place-content-center rounded-control border-[1.5px] border-dashed bg-stage px-2 font-semibold whitespace-nowrap"
      style={{ borderColor: colour }}
    >
      <span className="sr-only">{unmetGoalText(missing)}</span>
      <span aria-hidden="true">{label}</span>
    </span>
  );
}
