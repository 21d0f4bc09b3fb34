/** Renders a node's capacity as a bar that its tasks' reservations fill. A task that does not fit sticks out of it. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { LabelledMark } from '../../parts/labelled-mark.tsx';
import { useHueStyle } from '../../shared/hue-style.ts';
import type { CapacityPlan, PlacedBlock } from '../layout/capacity-layout.ts';

export function CapacityBar({ plan: { capacity, text, width, blocks } }: { plan: CapacityPlan }): JSX.Element {
  const task = capacity.unfit?.label;
  const sentences = [
    ...capacity.meters.map(({ amounts }) => `${amounts}.`),
    ...(task ? [t`${task} does not fit.`] : []),
    t`The scheduler counts reservations, not what the tasks really use.`,
  ];
  return (
    <LabelledMark label={sentences.join(' ')} data-layer="tasks" className="overview-capacity">
      <p>{text}</p>
      <div style={{ width }}>
        {blocks.map((block) => (
          <Block key={block.task} {...block} />
        ))}
      </div>
    </LabelledMark>
  );
}

function Block({ x, w, label, hueIndex, isUnfit }: PlacedBlock): JSX.Element {
  return (
    <span data-unfit={isUnfit || undefined} style={{ left: x, width: w, ...useHueStyle(hueIndex) }}>
      {label}
    </span>
  );
}
