/**
 * Shows a load balancer's backends (the tasks behind a service) below the diagram, if a lesson's step asks for them.
 */
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { BackendStrip } from '../parts/backends/backend-strip.tsx';
import { findBalancer } from '../shared/backends/subject.ts';
import { useElementSize } from '../shared/element-size.ts';

export function AskedBackends(): JSX.Element {
  const [element, { width }] = useElementSize<HTMLDivElement>();
  const subject = useDrawings(({ backends }) => backends);
  const list = useCluster(
    useShallow(({ snapshot }) => (snapshot && subject !== undefined ? findBalancer(snapshot, subject) : null)),
  );
  return (
    <div ref={element} hidden={!list} className="mx-4 flex-none">
      {list && width > 0 && <BackendStrip id={list} width={width} connectorX={width / 3} />}
    </div>
  );
}
