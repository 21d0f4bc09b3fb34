/** The inside of the leader, above its card: four components, and what each has done with the newest task, or else a service's loop. */
import { t } from '@lingui/core/macro';
import { Ban, Check, ChevronRight, Hourglass } from 'lucide-react';
import type { JSX } from 'react';
import { Tooltip } from '../../../components/tooltip.tsx';
import type { Measure } from '../../canvas/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { COMPONENTS } from '../model/passage.ts';

export function OpenLeader({ layout, measure }: { layout: Layout; measure: Measure }): JSX.Element | null {
  const { model, cards, density, openLeader: box } = layout;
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
  const fits = (text: string): boolean => measure(text, density.label, 400) + density.label + 16 <= box.w / COMPONENTS;
  const neck = box.y + box.h - 2;
  return (
    <div data-layer="managers">
      <ol
        aria-label={t`Inside the leader, ${leader}`}
        data-drawing={loop ? 'loop' : 'leader'}
        className="overview-leader"
        style={{ left: box.x, top: box.y, width: box.w, height: box.h }}
      >
        {components.map(([name, job], at) => {
          const result = passage?.results[at];
          const hasTask = passage?.results.length === at;
          const state = result ? 'done' : !hasTask ? 'idle' : passage.obstacle ? 'stuck' : 'busy';
          const Icon = { done: Check, stuck: Ban, busy: Hourglass, idle: null }[state];
          const texts =
            (loop ? [loop[at]!.text] : result) ?? (hasTask ? [passage.obstacle || passage.label, passage.label] : []);
          const text = texts.find(fits) ?? texts.at(-1);
          return (
            <Tooltip key={name} content={text ? `${job} (${texts[0]})` : job}>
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
      <div
        className="overview-neck"
        style={{ left: card.box.x + 12, top: neck, width: card.box.w / 4, height: card.box.y + 3 - neck }}
      />
    </div>
  );
}
