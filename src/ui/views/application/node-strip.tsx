/** The nodes above the diagram during a story, because the boxes show only services. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { NodeChip, nodesOutOfService } from '../canvas/node-chip.tsx';
import { drawnStory } from '../canvas/story-tasks.ts';

export const NODE_STRIP_HEIGHT = 28;
const CHIP_WIDTH = 230;

/** Without room for all, it keeps those that are out of service. */
function shownNodes(snapshot: Snapshot | null, most: number): string[] {
  if (!snapshot || !drawnStory(snapshot)) return [];
  const out = nodesOutOfService(snapshot);
  return out.length > 0 && snapshot.machines.length <= most
    ? snapshot.machines.map(({ name }) => name)
    : out.slice(0, Math.max(1, Math.floor(most * 0.7)));
}

export function NodeStrip({ width }: { width: number }): JSX.Element | null {
  const names = useCluster(useShallow(({ snapshot }) => shownNodes(snapshot, width / CHIP_WIDTH)));
  if (names.length === 0) return null;
  return (
    <section aria-label={t`Nodes`} className="absolute inset-x-0 top-0 flex justify-center gap-2">
      {names.map((name) => (
        <NodeChip key={name} name={name} />
      ))}
    </section>
  );
}
