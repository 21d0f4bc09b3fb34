/** The boxes that are no member of their group: clients, references to other groups, unknown names, empty networks. */

import { t } from '@lingui/core/macro';
import { MonitorSmartphone } from 'lucide-react';
import type { JSX } from 'react';
import type { Place } from '../../../protocol/request-story.ts';
import { hasCapability } from '../../state/capabilities.ts';
import type { Box as Rect } from '../../state/geometry.ts';
import { boxStyle } from '../shared/geometry.ts';
import { objectProps } from '../shared/objects/object-props.ts';
import { useIsVisited } from '../shared/visitors/use-visitors.ts';
import { type Box, type Group, worstPort } from './diagram.ts';
import type { Metrics } from './layout/metrics.ts';
import type { Prominence } from './prominence.ts';
import { VisitorStatus } from './visitor-status.tsx';

interface Props {
  box: Exclude<Box, { kind: 'workload' }>;
  group: Group;
  rect: Rect;
  metrics: Metrics;
  prominence: Prominence;
  /** The sender of the followed request. */
  caller: Place | undefined;
}

interface Note {
  text: string;
  isBad?: boolean;
}

const DASHED = 'border-dashed bg-stage';
const FRAMES = { clients: 'bg-card', vacancy: 'border-transparent', reference: DASHED, address: DASHED };

export function PlainBox({ box, group, rect, metrics: { density }, prominence, caller }: Props): JSX.Element {
  const [name, usual] = textsOf(box, group);
  const note = caller && box.kind === 'clients' ? callerNote(caller) : usual;
  const stack = group.stack ?? '';
  const hasVisitors = useIsVisited(stack) && box.kind === 'clients' && !caller;
  const frame = FRAMES[box.kind];
  const props = {
    'data-hint': hintOf(box),
    'data-prominence': prominence,
    className: `absolute flex flex-col items-center justify-center rounded-card border border-node-edge text-center leading-[15px] wrap-anywhere ${frame} ring-t1 data-[prominence=active]:ring-3 data-[prominence=receded]:text-t2`,
    style: boxStyle(rect),
  };
  const content = (
    <>
      {box.kind === 'clients' && (density === 'large' || density === 'full') && (
        <MonitorSmartphone aria-hidden="true" className="text-t2" />
      )}
      {name && <b>{name}</b>}
      {note && !(name && density === 'tiny') && (
        <span className={note.isBad ? 'text-danger' : 'text-t2'}>{note.text}</span>
      )}
    </>
  );
  return box.kind === 'reference' ? (
    <button
      type="button"
      aria-label={note ? `${name}, ${note.text}` : name}
      {...objectProps(box.workload.ref)}
      {...props}
    >
      {content}
    </button>
  ) : (
    <div {...props}>{hasVisitors ? <VisitorStatus stack={stack} density={density} /> : content}</div>
  );
}

/** Names the node whose shell sent the followed request. The usual note would be about another request. */
const callerNote = (caller: Place): Note | null => (caller.is === 'node' ? { text: caller.machine } : null);

/** Returns the name and the note below it. */
export function textsOf(box: Props['box'], { links, stack }: Group): [string, Note | null] {
  switch (box.kind) {
    case 'clients': {
      // A real swarm does not reveal its clients, only where they can connect.
      if (!hasCapability('traffic')) return [t`Published`, null];
      const rows = [...links.values()].flatMap(({ from, ports }) =>
        from === null ? ports.flatMap(({ connection }) => connection ?? []) : [],
      );
      const lastAnswered = rows.toSorted((a, b) => (a.lastSuccessAt ?? 0) - (b.lastSuccessAt ?? 0)).at(-1);
      const status = lastAnswered?.lastStatus ?? 0;
      return [t`Clients`, status >= 500 ? { text: `HTTP ${status}`, isBad: true } : null];
    }
    case 'reference': {
      const { name, stack: home } = box.workload;
      return [name, { text: home === stack ? t`Filtered out` : t`Not in this group` }];
    }
    case 'address': {
      if (box.isExternal) return [box.host, { text: t`External` }];
      const isAwaited = [...links.values()].every(
        (link) => link.toBox !== box.id || worstPort(link).status === 'waiting',
      );
      return [box.host, isAwaited ? { text: t`Not created yet` } : { text: t`Not reached`, isBad: true }];
    }
    case 'vacancy':
      return ['', { text: t`No services` }];
  }
}

function hintOf({ kind }: Props['box']): string | undefined {
  if (kind === 'clients') return t`Clients outside the cluster`;
  if (kind === 'reference') return t`A service or container that is not drawn here`;
  return kind === 'address' ? t`A name or address that a service calls` : undefined;
}
