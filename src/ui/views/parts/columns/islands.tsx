/** Renders a network partition: each side ("island") with its title, the walls between them, and the Restore button. */
import { t } from '@lingui/core/macro';
import { type JSX, useLayoutEffect } from 'react';
import { Button } from '../../../components/button.tsx';
import type { Box } from '../../../state/geometry.ts';
import { boxStyle, pathOf } from '../../shared/geometry.ts';
import { jagged } from '../../shared/jagged.ts';
import { restoreLinks, setDrawsPartition } from '../../shared/tools/cut-strip.tsx';
import { type ColumnLayout, partitionSidesOf, wallsOf } from './areas.ts';

interface Props {
  layout: ColumnLayout;
  /** The titles that fit. `of` is the index of their side. */
  titles: readonly (Box & { of: string; text: string })[];
  restore: (Box & { text: string }) | undefined;
}

export function Islands({ layout, titles, restore }: Props): JSX.Element | null {
  const { islands } = layout.model;
  if (islands.length === 0) return null;
  return (
    <section aria-label={t`Network faults`} className="pointer-events-none absolute inset-0">
      {partitionSidesOf(layout).map(({ island, box }) => (
        <div
          key={island}
          data-island={islands[island]!.hosts.join(' ')}
          className={`absolute rounded-area ${islands[island]!.hasQuorum ? 'bg-accent-soft' : 'bg-raise'}`}
          style={boxStyle(box)}
        />
      ))}
      {titles.map((title) => {
        const { hosts, hasQuorum } = islands[Number(title.of)]!;
        return (
          <p
            key={title.of}
            className={`absolute z-2 font-semibold whitespace-nowrap ${hasQuorum ? 'text-accent' : 'text-danger'}`}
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
          data-on-demand
          size="small"
          variant="inviting"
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

export function Walls({ layout }: { layout: ColumnLayout }): JSX.Element {
  const walls = wallsOf(layout);
  const hasWalls = walls.length > 0;
  useLayoutEffect(() => {
    setDrawsPartition(hasWalls);
    return () => setDrawsPartition(false);
  }, [hasWalls]);
  return (
    <path
      data-hint={t`A network partition: no packet crosses this line.`}
      d={walls.map(jagged).map(pathOf).join('')}
      stroke="var(--danger)"
      strokeWidth={3}
      strokeLinejoin="round"
    />
  );
}
