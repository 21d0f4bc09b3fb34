/**
 * Draws a group's arrows in grey while the user follows one request step by step. They get no labels or statuses,
 * because those are about other requests.
 */
import type { JSX } from 'react';
import type { Followed } from '../../../state/followed.ts';
import { ArrowLayer, ArrowLine } from '../arrow-line.tsx';
import type { DrawnCall, Group } from '../diagram.ts';
import type { PlacedGroup } from '../layout/types.ts';
import { isReturning } from '../story-calls.ts';

interface Props {
  group: Group;
  placed: PlacedGroup;
  followed: Followed;
  calls: readonly DrawnCall[];
}

export function RecededArrows({ group, placed, followed: { story, step, index }, calls }: Props): JSX.Element {
  return (
    <ArrowLayer>
      {placed.arrows.map(({ id, points }) => {
        const link = group.links.get(id)!;
        // An arrow that this request creates has its room from the start, but appears only with its call.
        const isNew = link.ports.every(({ connection, inferred }) => !connection && !inferred);
        if (isNew && calls.findIndex((call) => call.link === id) > index) return null;
        const isCurrent = step.kind !== 'recap' && calls[index]!.link === id;
        // Hides the head if the arrow's latest packet went back to the caller, because it would point the wrong way.
        const latestStep = calls.findLastIndex((call, at) => at <= index && call.link === id);
        const hasHead = latestStep < 0 || !isReturning(story.steps[latestStep]!, calls[latestStep]!.exchange);
        return (
          <g key={id} data-arrow="receded" opacity={isCurrent ? 1 : 0.6}>
            <ArrowLine link={link} points={points} stroke={{ colour: 'var(--line2)', width: 1.5 }} hasHead={hasHead} />
          </g>
        );
      })}
    </ArrowLayer>
  );
}
