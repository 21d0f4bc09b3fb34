/**
 * The Network view's second level of detail: two hosts and the wire between them. The packet's headers are drawn at
 * each place that it has reached. Its outer VXLAN frame is drawn on the wire, or wherever a followed packet is now.
 * `crossing` is its passage through the tunnel, and is null if it stays on one node.
 */
import { t } from '@lingui/core/macro';
import { ArrowRight, X } from 'lucide-react';
import { type CSSProperties, type JSX, type ReactNode, useLayoutEffect, useState } from 'react';
import type { Route } from '../../../diagnosis/requests/route.ts';
import { type Followed, onStoryTime } from '../../state/followed.ts';
import { machineNamed, splitRef, taskWithId } from '../../state/rows.ts';
import { BackendList, rowsThatFit } from '../parts/backends/backend-list.tsx';
import { CardTile } from '../parts/columns/card-tile.tsx';
import { diagramHandlers } from '../parts/columns/pointer.ts';
import { allServiceStyles } from '../parts/columns/service-styles.ts';
import { TILE_SIZES } from '../parts/sizes.ts';
import { lineTileWidth, tileFace } from '../parts/tile-face.ts';
import { partyTile } from '../parts/wiring/parties.ts';
import { backendsAt } from '../shared/backends/backends.ts';
import { useMeasure } from '../shared/measure.ts';
import { useNetworkColour } from '../shared/request/network-colour.ts';
import { PacketHeaders, Readability } from '../shared/request/packet-headers.tsx';
import { useShortNames } from '../shared/task-names.ts';
import type { Mechanism, MechanismId } from './mechanisms.ts';
import { mechanismAt, type PacketModel, packetModel } from './packet-model.ts';
import { TUNNEL_PARTS, type TunnelCrossing } from './tunnel-crossing.ts';
import { useViewContext } from './view-context.ts';
import './packet-picture.css';

const MAX_CANDIDATES = 3;
const MAX_ADDRESSES = 3;

export function PacketPicture({ route }: { route: Route }): JSX.Element {
  const { snapshot, subject, isCompact } = useViewContext();
  const { followed } = subject;
  const { flow, balancing } = route;
  const client = flow.origin.kind === 'outside' ? null : flow.origin.machine;
  const entry = route.entry ?? client;
  const model = packetModel(route, followed);
  const { mechanisms, crossing, isBack, local, failed } = model;
  const current = useCurrentMechanism(model, followed);
  const colour = useNetworkColour()(crossing?.outer.network ?? '');
  const upcoming = current ? model.current.slice(model.current.indexOf(current) + 1) : [];
  const mechanismOf = (id: MechanismId): Mechanism | undefined => mechanisms.find((one) => one.id === id);
  const encapsulatedAt =
    TUNNEL_PARTS.find((id) => id === (current ?? failed)) ?? (mechanismOf('wire') ? 'wire' : 'wrap');
  // The caller's node stays on the left, so a reply is wrapped on the right.
  const [nearPart, farPart] = isBack ? (['unwrap', 'wrap'] as const) : (['wrap', 'unwrap'] as const);
  const outerAddress = (part: MechanismId): string | undefined =>
    crossing?.outer[part === 'wrap' ? 'outerSrc' : 'outerDst'];
  const farNode = snapshot.machines.find(({ address }) => address === outerAddress(farPart))?.name;
  const isStopped = crossing?.loss === 'lost' || crossing?.loss === 'blocked';

  const renderLabel = (id: MechanismId, note?: string): ReactNode => {
    const mechanism = mechanismOf(id);
    return (
      mechanism && <MechanismLabel {...{ mechanism, note }} isCurrent={id === current} hasFailed={id === failed} />
    );
  };
  const renderPacket = (id: MechanismId): ReactNode => {
    if (!crossing) return local && <PacketHeaders header={local.after} before={local.before} />;
    if (id === encapsulatedAt) return <PacketHeaders header={crossing.inner} outer={crossing.outer} />;
    // A packet is never bare on the wire.
    return id !== 'wire' && mechanismOf(id) && !upcoming.includes(id) && <PacketHeaders header={crossing.inner} />;
  };
  const renderPlace = (side: 'near' | 'wire' | 'far' | 'local', id: MechanismId, heading: ReactNode): JSX.Element => (
    <div className="packet-place" data-place={side} data-loss={(id === 'wire' && crossing?.loss) || undefined}>
      <div className="px-1.5">{heading}</div>
      <div className="packet-lane">
        {id === 'wire' && <Arrow isStopped={isStopped && isBack} />}
        {renderPacket(id)}
        {id === 'wire' && <Arrow isStopped={isStopped && !isBack} />}
      </div>
      <div>{renderLabel(id)}</div>
    </div>
  );
  const server = mechanismOf('task') && (
    <div className="packet-place" data-place="task">
      <div />
      <div className="packet-lane">
        <Arrow />
        <Server route={route} />
      </div>
      <div>{renderLabel('task')}</div>
    </div>
  );
  const node = client ?? '';
  const lookupPlace = (): string => (client ? t`on ${node}` : t`on the client`);
  // The name was looked up somewhere else than on the node that is drawn first.
  const isElsewhere = entry === null || client !== entry;
  const backends = balancing && !isCompact ? backendsAt(snapshot, balancing) : [];
  const rows = rowsThatFit(backends, backends.length > MAX_CANDIDATES ? MAX_CANDIDATES - 1 : MAX_CANDIDATES);
  return (
    <section
      aria-label={t`Steps of the request`}
      data-back={isBack || undefined}
      className="packet-picture"
      style={{ '--overlay': colour } as CSSProperties}
    >
      <div className="packet-hosts">
        <div className="packet-host">
          <div className="packet-lookups">
            <div data-elsewhere={(entry !== null && isElsewhere && mechanismOf('dns') !== undefined) || undefined}>
              {renderLabel('dns', isElsewhere ? lookupPlace() : undefined)}
            </div>
            <div>
              {renderLabel('entry')}
              {followed?.exchange.reused && (
                <p className="max-w-56 px-1.5 text-t2">{t`It was opened earlier, so there is no lookup and no new choice of a task.`}</p>
              )}
            </div>
            <div>
              {renderLabel('balancer')}
              {rows.length > 1 && (
                <BackendList rows={rows} service={route.service?.id} form="column" total={backends.length} />
              )}
            </div>
          </div>
          {entry !== null &&
            renderPlace(
              crossing ? 'near' : 'local',
              crossing ? nearPart : 'bridge',
              <HostName name={entry} address={outerAddress(nearPart) ?? machineNamed(snapshot, entry)?.address} />,
            )}
          {!crossing && server}
        </div>
        {crossing && (
          <>
            {renderPlace('wire', 'wire', <WireNote crossing={crossing} />)}
            <div className="packet-host">
              {renderPlace('far', farPart, <HostName name={farNode} address={outerAddress(farPart)} />)}
              {server}
            </div>
          </>
        )}
      </div>
    </section>
  );
}

function HostName({ name, address }: { name?: string | null; address?: string }): JSX.Element {
  return (
    <p translate="no" className="flex flex-wrap items-baseline gap-x-1.5">
      <b className="text-prominent in-data-compact:text-small">{name}</b>
      <code className="text-t2">{address}</code>
    </p>
  );
}

function Arrow({ isStopped = false }: { isStopped?: boolean }): JSX.Element {
  return (
    <span
      className="packet-arrow"
      data-hint={isStopped ? t`The request stopped here` : t`The path of the request`}
      data-stopped={isStopped || undefined}
    >
      {isStopped && <X size={22} strokeWidth={3} role="img" aria-label={t`The request stopped here`} />}
    </span>
  );
}

function WireNote({ crossing: { loss, outer } }: { crossing: TunnelCrossing }): JSX.Element {
  if (!loss) return <Readability outer={outer} />;
  const notes = {
    lost: t`Lost on the way`,
    blocked: t`Dropped on arrival`,
    reply: t`The reply did not get back`,
    later: t`A later packet was dropped`,
  };
  return <p className="text-center font-bold text-danger">{notes[loss]}</p>;
}

function useCurrentMechanism(model: PacketModel, followed: Followed | null): MechanismId | undefined {
  const [current, setCurrent] = useState<MechanismId>();
  useLayoutEffect(() =>
    followed ? onStoryTime((ms) => setCurrent(mechanismAt(model, followed.step, ms))) : undefined,
  );
  return followed ? current : undefined;
}

interface LabelProps {
  mechanism: Mechanism;
  note?: string;
  isCurrent: boolean;
  hasFailed: boolean;
}

function MechanismLabel({ mechanism: { title, change, hint }, note, isCurrent, hasFailed }: LabelProps): JSX.Element {
  const shorten = useShortNames();
  const count = (change?.to.length ?? 0) - MAX_ADDRESSES;
  return (
    <p
      aria-current={isCurrent ? 'step' : undefined}
      data-hint={hint}
      className={`grid min-h-6 content-center rounded-control px-1.5 py-0.5 in-data-compact:py-0 ${isCurrent ? 'bg-accent-soft outline-2 -outline-offset-1 outline-accent' : ''}`}
    >
      <span className="flex items-center gap-1.5 text-small">
        {hasFailed && (
          <X
            size={16}
            strokeWidth={3}
            role="img"
            aria-label={t`Failed`}
            className="flex-none rounded-full bg-danger p-0.5 text-on-inverse"
          />
        )}
        <b>{title}</b>
        {note && <span className="text-caption text-t2">{note}</span>}
      </span>
      {change && (
        <span className="flex flex-wrap items-center gap-x-1 wrap-anywhere">
          {change.from}
          <ArrowRight size={12} aria-hidden="true" />
          <b className={change.isError ? 'text-danger' : ''}>
            {change.to
              .slice(0, MAX_ADDRESSES)
              .map((one) => shorten(one))
              .join(', ')}
          </b>
          {count > 0 && <span className="text-t2">{t`+${count} more`}</span>}
        </span>
      )}
    </p>
  );
}

function Server({ route: { task, service } }: { route: Route }): JSX.Element | null {
  const { snapshot } = useViewContext();
  const measure = useMeasure();
  if (!task?.machine) return null;
  const { kind, id } = splitRef(task.ref);
  const container = kind === 'task' ? (taskWithId(snapshot, id)?.containerId ?? null) : id;
  const party = { is: 'container', ...task, machine: task.machine, container, service: service?.id ?? null } as const;
  const tile = { ...partyTile(party, snapshot, allServiceStyles(snapshot)), ref: task.ref, canBeKilled: false };
  const w = lineTileWidth(tile, measure);
  const face = tileFace(tile, 'line', w, measure);
  const box = { x: 0, y: 0, w, h: TILE_SIZES.line.height };
  return (
    <div className="relative flex-none" style={{ width: w, height: box.h }} {...diagramHandlers}>
      {face && <CardTile placed={{ tile, face, box }} origin={box} canKill={false} subject={[]} />}
    </div>
  );
}
