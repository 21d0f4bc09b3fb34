/** Draws the lasting connections of the selected task. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useSelectedSockets } from '../../../state/selected-sockets.ts';
import { boxStyle, type Measure, roundedPathOf } from '../../shared/geometry.ts';
import type { StaticLabels } from '../labels/label.ts';
import type { Layout } from '../layout/layout.ts';
import { heldLines } from './held-connections.ts';
import './held-lines.css';

export function HeldLines(props: { layout: Layout; labels: StaticLabels; measure: Measure }): JSX.Element | null {
  const { layout, labels, measure } = props;
  const selected = useSelectedSockets();
  const lines = selected ? heldLines(layout, selected, measure, labels) : [];
  if (lines.length === 0) return null;
  return (
    <>
      <svg role="presentation" width={layout.width} height={layout.height} fill="none" className="wired-lines">
        {lines.map(({ peer, state, line }) => {
          const { x, y } = line.at(-1)!;
          return (
            <g key={peer} data-held={state}>
              <path d={roundedPathOf(line)} data-casing />
              <path d={roundedPathOf(line)} />
              {state === 'broken' && <path d={`M${x - 5} ${y - 5}l10 10m0 -10l-10 10`} data-end />}
            </g>
          );
        })}
      </svg>
      <ul aria-label={t`Connections of the selection`} className="held-labels">
        {lines.map(
          ({ peer, state, label }) =>
            label && (
              <li key={peer} data-held={state} style={boxStyle(label)}>
                {label.text}
              </li>
            ),
        )}
      </ul>
    </>
  );
}
