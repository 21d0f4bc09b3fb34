/** Draws the stroke of the active tool over the view, and says what releasing the pointer would do. */

import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { Button } from '../../../components/button.tsx';
import { deactivateTool, type Tool } from '../../../state/tools.ts';
import { pathOf } from '../geometry.ts';
import type { Gesture } from './gesture.ts';
import { NodeTags, TaggedLine } from './node-tags.tsx';
import { floatingBar } from './panel-classes.ts';
import { namesText } from './partitions.ts';
import { completedStroke } from './stroke.ts';

export function GestureLayer({ tool, gesture }: { tool: Tool; gesture: Gesture | null }): JSX.Element {
  return (
    <>
      <svg
        aria-hidden="true"
        className="absolute inset-0 z-10 size-full cursor-crosshair touch-none"
        fill="none"
        strokeLinecap="round"
        strokeLinejoin="round"
      >
        {gesture?.tool === 'scissors' && (
          <g className="stroke-danger">
            <path d={pathOf(completedStroke(gesture.path))} strokeWidth={1.5} strokeDasharray="8 7" />
            <path d={pathOf(gesture.path)} strokeWidth={3.5} />
          </g>
        )}
        {gesture?.tool === 'lasso' && (
          <g className="stroke-accent" strokeWidth={2}>
            <path d={`${pathOf(gesture.path)}Z`} className="fill-accent/10" strokeDasharray="6 5" />
            {gesture.refs.map((ref) => {
              const { x, y, w, h } = gesture.boxes.get(ref)!;
              return <rect key={ref} x={x} y={y} width={w} height={h} rx={Math.min(8, w / 4)} />;
            })}
          </g>
        )}
      </svg>
      {gesture?.tool === 'scissors' && (
        <NodeTags
          boxes={gesture.boxes}
          tags={gesture.partitions.flatMap(({ letter, machines }) => machines.map((name) => [name, letter] as const))}
        />
      )}
      <div className={`${floatingBar} pointer-events-none`}>
        <div role="status" aria-label={t`Tool hint`}>
          {gesture ? <Outcome gesture={gesture} /> : instruction(tool)}
        </div>
        {!gesture && (
          <Button
            size="small"
            shortcut="Escape"
            data-tool-panel=""
            className="pointer-events-auto"
            onClick={deactivateTool}
          >
            {t`Cancel`}
          </Button>
        )}
      </div>
    </>
  );
}

function instruction(tool: Tool): string {
  return tool === 'scissors'
    ? t`Drag a line between nodes, or a loop around some, to cut the network there.`
    : t`Drag a loop around the nodes or tasks that you want to select.`;
}

function Outcome({ gesture }: { gesture: Gesture }): JSX.Element | string {
  if (gesture.tool === 'lasso') return selectionText(gesture.refs);
  if (gesture.partitions.length < 2) return t`The line does not separate any nodes yet.`;
  return (
    <ul className="flex flex-wrap gap-x-5 gap-y-1">
      {gesture.partitions.map(({ letter, machines, verdict, hasQuorum }) => (
        <li key={letter}>
          <TaggedLine tag={letter} names={namesText(machines)} text={verdict} isGrave={!hasQuorum} />
        </li>
      ))}
    </ul>
  );
}

function selectionText(refs: readonly ObjectRef[]): string {
  const count = refs.length;
  if (count === 0) return t`Nothing is inside the loop yet.`;
  return refs[0]!.startsWith('machine:')
    ? plural(count, { one: 'Release to select # node.', other: 'Release to select # nodes.' })
    : plural(count, { one: 'Release to select # task.', other: 'Release to select # tasks.' });
}
