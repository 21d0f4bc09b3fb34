/** A partition: the area of each side with its count of managers, the cuts between the sides, and the button that restores the links. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../../../components/button.tsx';
import { pathOf } from '../../canvas/geometry.ts';
import { jagged } from '../../canvas/jagged.ts';
import { restoreLinks } from '../../canvas/tools/cut-strip.tsx';
import { boxStyle, labelsOf, type StandingLabels } from '../labels/label.ts';
import type { Layout } from '../layout/layout.ts';
import { riftsOf } from '../layout/routes.ts';

export function Islands({ layout, labels }: { layout: Layout; labels: StandingLabels }): JSX.Element | null {
  const { islands } = layout.model;
  if (islands.length === 0) return null;
  const [restore] = labelsOf(labels, 'restore');
  return (
    <section aria-label={t`Network faults`} className="pointer-events-none absolute inset-0">
      {layout.rows
        .flatMap(({ shores }) => shores)
        .map(({ island, box }) => (
          <div
            key={`${island} ${box.y}`}
            data-island={islands[island]!.hosts.join(' ')}
            className={`absolute rounded-area ${islands[island]!.hasQuorum ? 'bg-accent-soft' : 'bg-raise'}`}
            style={boxStyle(box)}
          />
        ))}
      {labelsOf(labels, 'island').map((title) => {
        const { hosts, hasQuorum } = islands[Number(title.of)]!;
        return (
          <p
            key={title.of}
            className={`absolute font-semibold whitespace-nowrap ${hasQuorum ? 'text-accent' : 'text-danger'}`}
            style={boxStyle(title)}
          >
            <span className="sr-only">{hosts.join(', ')} · </span>
            {title.text}
          </p>
        );
      })}
      {restore && (
        <Button
          data-action
          data-speaker-only
          size="small"
          className="pointer-events-auto absolute z-4 min-h-0! px-0!"
          style={boxStyle(restore)}
          onClick={restoreLinks}
        >
          {restore.text}
        </Button>
      )}
    </section>
  );
}

export function Rifts({ layout }: { layout: Layout }): JSX.Element {
  return (
    <path
      data-hint={t`A network partition: no packet crosses this line.`}
      d={riftsOf(layout).map(jagged).map(pathOf).join('')}
      stroke="var(--danger)"
      strokeWidth={2.5}
    />
  );
}
