/**
 * Shows what a lesson's step still lacks, over any view. A marker is a flag that begins with the word "Goal". It has
 * neither the shape, the colour nor the place of a task or a role, so that it cannot be mistaken for real state.
 */
import { t } from '@lingui/core/macro';
import { Flag } from 'lucide-react';
import type { JSX } from 'react';
import { type UnmetGoal, unmetGoalText } from '../../../../content/lessons/unmet-goal-text.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useUnmetGoals } from '../../../state/unmet-goals.ts';
import { useObjectBoxes } from '../objects/object-boxes.ts';

/** A node that is drawn smaller than this, in pixels, has no room for a marker. Its goals go to the corner. */
const MIN_NODE_SIZE = 72;

export default function GoalGhosts(): JSX.Element | null {
  const missing = useUnmetGoals((state) => state.missing);
  const view = useCluster((state) => state.view);
  const boxes = useObjectBoxes();
  // The Raft view shows no tasks or services.
  const shown = missing.filter(({ kind, service }) => view !== 'raft' || (kind !== 'task' && service === null));
  if (shown.length === 0) return null;
  const hasRoom = (name: string): boolean => {
    const box = boxes.get(`machine:${name}`);
    return box !== undefined && Math.min(box.w, box.h) >= MIN_NODE_SIZE;
  };
  const nodes = [...new Set(shown.flatMap(({ on }) => (on !== null && hasRoom(on) ? [on] : [])))];
  const unplaced = shown.filter(({ on }) => on === null || !nodes.includes(on));
  return (
    <section
      aria-label={t`Still missing`}
      className="pointer-events-none absolute inset-0 z-1 overflow-hidden text-caption"
    >
      {nodes.map((name) => {
        const { x, y, w } = boxes.get(`machine:${name}`)!;
        return (
          <div
            key={name}
            className="absolute flex -translate-x-1/2 -translate-y-[80%] justify-center"
            style={{ left: x + w / 2, top: Math.max(20, y), width: w }}
          >
            <Marker goals={shown.filter(({ on }) => on === name)} isOnNode />
          </div>
        );
      })}
      {unplaced.length > 0 && (
        <div className="absolute right-3 bottom-1 flex max-w-[60%] in-data-reading:hidden max-[720px]:max-w-[90%]">
          <Marker goals={unplaced} isOnNode={false} />
        </div>
      )}
    </section>
  );
}

/** On a node, only screen readers get the node's name. */
function Marker({ goals, isOnNode }: { goals: readonly UnmetGoal[]; isOnNode: boolean }): JSX.Element {
  const wanted = goals.map((goal) => unmetGoalText(isOnNode ? { ...goal, on: null } : goal)).join(', ');
  return (
    <span className="flex items-start gap-1 rounded-[3px] border border-dashed border-t2 bg-stage px-1.5 py-px text-t1">
      <Flag size={12} aria-hidden="true" className="mt-0.5 flex-none" />
      {isOnNode && <span className="sr-only">{goals[0]?.on}: </span>}
      {t`Goal: ${wanted}`}
    </span>
  );
}
