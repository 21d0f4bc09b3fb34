/** Renders the leader's panel: what its four components did with the newest task, or a reconciliation loop. */
import { t } from '@lingui/core/macro';
import { Ban, Check, ChevronRight, Hourglass } from 'lucide-react';
import type { JSX } from 'react';
import { Tooltip } from '../../../components/tooltip.tsx';
import { SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import { boxStyle, type Measure } from '../../shared/geometry.ts';
import { arcAnchorOf } from '../layout/arcs.ts';
import type { Layout } from '../layout/layout.ts';
import { LEADER_COMPONENT_COUNT } from '../model/task-progress.ts';

export function OpenLeader({ layout, measure }: { layout: Layout; measure: Measure }): JSX.Element | null {
  const { model, cards, openLeader: box } = layout;
  const leader = model.leader ?? '';
  const card = cards.get(leader);
  if (!box || !card) return null;
  const { passage, loop } = model;
  const components = loop?.map(({ name }) => [name, name]) ?? [
    [t`Orchestrator`, t`Creates a task for each empty slot.`],
    [t`Allocator`, t`Gives the task an address on each of its networks.`],
    [t`Scheduler`, t`Chooses a node for the task.`],
    [t`Dispatcher`, t`Sends the task to its node, and receives the nodes' heartbeats.`],
  ];
  const fits = (text: string): boolean => measure(text, SMALL_FONT_SIZE, 400) + 29 <= box.w / LEADER_COMPONENT_COUNT;
  const badgePoint = arcAnchorOf(layout, card);
  // A triangle points from the panel to the leader's badge, starting as near to it as possible.
  const pointerX = Math.min(badgePoint.x, box.x + box.w - 16);
  return (
    <div data-layer="managers">
      <ol
        aria-label={t`Inside the leader, ${leader}`}
        data-drawing={loop ? 'loop' : 'leader'}
        className="overview-leader"
        style={boxStyle(box)}
      >
        {components.map(([name, purpose], at) => {
          // `passage` has one result per component that is done with the task, so the next component holds it now.
          const result = passage?.results[at];
          const hasTask = passage?.results.length === at;
          const unfinishedState = !hasTask ? 'idle' : passage.obstacle ? 'stuck' : 'busy';
          const state = result ? 'done' : unfinishedState;
          const Icon = { done: Check, stuck: Ban, busy: Hourglass, idle: null }[state];
          const texts =
            (loop ? [loop[at]!.text] : result) ?? (hasTask ? [passage.obstacle || passage.label, passage.label] : []);
          const text = texts.find(fits) ?? texts.at(-1);
          return (
            <Tooltip key={name} content={text ? `${purpose} (${texts[0]})` : purpose}>
              <li data-state={loop?.[at]?.state ?? state}>
                {at > 0 && <ChevronRight aria-hidden="true" strokeWidth={3} />}
                <b className="truncate">{name}</b>
                <span>
                  {Icon && <Icon aria-hidden="true" size="1em" strokeWidth={3} className="flex-none" />}
                  <span className="truncate">{text}</span>
                </span>
              </li>
            </Tooltip>
          );
        })}
      </ol>
      {!layout.isSideways && (
        <svg aria-hidden="true" width={layout.width} height={badgePoint.y} className="wired-lines">
          <path
            d={`M${pointerX - 14} ${box.y + box.h}h28L${badgePoint.x} ${badgePoint.y}z`}
            fill="var(--accent)"
            opacity={0.35}
          />
        </svg>
      )}
    </div>
  );
}
