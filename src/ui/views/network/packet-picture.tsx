/**
 * The second depth: two hosts and the wire between them. The packet is drawn at each place that it has reached, and its outer frame at the
 * shown step.
 */
import { t } from '@lingui/core/macro';
import { ArrowRight, X } from 'lucide-react';
import { type CSSProperties, type JSX, type ReactNode, useState } from 'react';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { NO_SERVICE, serviceIdentity } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed } from '../../state/rows.ts';
import { BackendList, fitting } from '../canvas/backends/backend-list.tsx';
import { backendsAt } from '../canvas/backends/backends.ts';
import { objectProps } from '../canvas/objects/object-props.ts';
import { useNetworkColour } from '../canvas/request/network-colour.ts';
import { PacketHeaders, Readability } from '../canvas/request/packet-headers.tsx';
import { useShortNames } from '../canvas/task-names.ts';
import { type Crossing, crossingOf } from './crossing.ts';
import { useHighlight } from './highlight.ts';
import './packet-picture.css';
import type { Route } from '../../../diagnosis/requests/route.ts';
import { failedStep, framedStep, routeSteps, type Step, type StepId, shownStep } from './route-steps.ts';
import { useNetworkView } from './shown-request.ts';

const MAX_CANDIDATES = 3;
const MAX_ADDRESSES = 3;

export function PacketPicture(props: { snapshot: Snapshot; route: Route; isCompact: boolean }): JSX.Element {
  const { snapshot, route, isCompact } = props;
  const { flow, entry, task, balancing } = route;
  const [chosen, choose] = useState<StepId>();
  const hop = useNetworkView((state) => (state.hop?.flow === flow.id ? flow.hops[state.hop.index] : undefined));
  const crossing = crossingOf(route);
  const colour = useNetworkColour()(crossing?.outer.network ?? '');
  const steps = routeSteps(snapshot, route);
  const stepOf = (id?: StepId): Step | undefined => steps.find((step) => step.id === id);
  const shown = stepOf(chosen) ?? shownStep(steps, route, hop);
  const failed = failedStep(steps, route);
  const framed = crossing && framedStep(crossing, shown.id);

  const button = (id: StepId, note?: string): ReactNode => {
    const step = stepOf(id);
    return (
      step && (
        <StepButton
          {...{ step, note }}
          number={steps.indexOf(step) + 1}
          isShown={step === shown}
          hasFailed={step === failed}
          onClick={() => choose(id)}
        />
      )
    );
  };
  const packet = (id: StepId): ReactNode => {
    const first = stepOf(id)?.hops[0];
    // A packet is never bare on the wire, nor behind a device that has refused it.
    const isBare = id !== 'wire' && !(id === 'unwrap' && first?.result === 'dropped');
    return (
      first &&
      (id === framed || isBare) && (
        <PacketHeaders header={first.after} outer={id === framed ? crossing?.outer : undefined} />
      )
    );
  };
  const place = (id: StepId, heading: ReactNode): JSX.Element => (
    <div className="packet-place" data-place={id} data-loss={(id === 'wire' && crossing?.loss) || undefined}>
      <div className="px-1.5">{heading}</div>
      <div className="packet-lane">
        {id === 'wire' && <Arrow />}
        {packet(id)}
        {id === 'wire' && <Arrow isStopped={crossing?.loss === 'lost' || crossing?.loss === 'blocked'} />}
      </div>
      <div>{button(id)}</div>
    </div>
  );
  const server = stepOf('task') && (
    <div className="packet-place" data-place="task">
      <div />
      <div className="packet-lane">
        <Arrow />
        <TaskTile route={route} />
      </div>
      <div>{button('task')}</div>
    </div>
  );
  const client = flow.origin.kind === 'outside' ? null : flow.origin.machine;
  const node = client ?? '';
  const isElsewhere = entry === null || client !== entry;
  const backends = balancing && !isCompact ? backendsAt(snapshot, balancing) : [];
  const rows = fitting(backends, backends.length > MAX_CANDIDATES ? MAX_CANDIDATES - 1 : MAX_CANDIDATES);
  return (
    <section
      aria-label={t`Steps of the request`}
      className="packet-picture"
      style={{ '--overlay': colour } as CSSProperties}
    >
      <div className="packet-hosts">
        <div className="packet-host">
          <div className="packet-lookups">
            <div data-elsewhere={(entry !== null && isElsewhere) || undefined}>
              {button('dns', isElsewhere ? (client ? t`on ${node}` : t`on the client`) : undefined)}
            </div>
            {button('entry')}
            <div>
              {button('balancer')}
              {rows.length > 1 && (
                <BackendList
                  {...{ rows }}
                  service={route.service?.id}
                  form="column"
                  more={backends.length - rows.length}
                />
              )}
            </div>
          </div>
          {entry !== null &&
            place(
              crossing ? 'wrap' : 'bridge',
              <HostName name={entry} address={crossing?.outer.outerSrc ?? machineNamed(snapshot, entry)?.address} />,
            )}
          {!crossing && server}
        </div>
        {crossing && (
          <>
            {place('wire', <WireNote crossing={crossing} />)}
            <div className="packet-host">
              {place(
                'unwrap',
                <HostName name={crossing.unwrap[0]?.machine ?? task?.machine} address={crossing.outer.outerDst} />,
              )}
              {server}
            </div>
          </>
        )}
      </div>
      <Explanation step={shown} flow={flow} />
    </section>
  );
}

function HostName({ name, address }: { name?: string | null; address?: string }): JSX.Element {
  return (
    <p translate="no" className="flex flex-wrap items-baseline gap-x-1.5">
      <b className="text-lens in-data-compact:text-small">{name}</b>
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

function WireNote({ crossing: { loss, outer } }: { crossing: Crossing }): JSX.Element {
  if (!loss) return <Readability outer={outer} />;
  const notes = {
    lost: t`Lost on the way`,
    blocked: t`Dropped on arrival`,
    reply: t`The reply did not get back`,
    later: t`A later packet was dropped`,
  };
  return <p className="text-center font-bold text-danger">{notes[loss]}</p>;
}

interface StepProps {
  step: Step;
  number: number;
  note?: string;
  isShown: boolean;
  hasFailed: boolean;
  onClick(): void;
}

function StepButton({
  step: { title, change, text },
  number,
  note,
  isShown,
  hasFailed,
  onClick,
}: StepProps): JSX.Element {
  const shorten = useShortNames();
  const count = (change?.to.length ?? 0) - MAX_ADDRESSES;
  return (
    <button
      type="button"
      aria-pressed={isShown}
      data-hint={isShown ? undefined : text}
      onClick={onClick}
      className="block min-h-6 rounded-control px-1.5 text-left -outline-offset-2 outline-t1 hover:bg-raise aria-pressed:outline-2 phone:min-h-11"
    >
      <span className="flex items-center gap-1.5 text-small">
        <b
          className={`grid size-4 flex-none place-items-center rounded-full text-caption text-on-inverse ${hasFailed ? 'bg-danger' : 'bg-inverse'}`}
        >
          {hasFailed ? <X size={12} strokeWidth={3} role="img" aria-label={t`Failed`} /> : number}
        </b>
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
    </button>
  );
}

function TaskTile({ route: { task, service } }: { route: Route }): JSX.Element | null {
  const theme = useCluster((state) => state.theme);
  const shorten = useShortNames();
  const highlight = useHighlight();
  if (!task) return null;
  const { fill, edge, ink } = serviceIdentity(service?.hueIndex ?? NO_SERVICE, theme);
  return (
    <button
      type="button"
      {...objectProps(task.ref)}
      data-hint={t`The task that the request is for`}
      style={{ background: fill, borderColor: edge, color: ink }}
      className={`min-h-12 min-w-14 rounded-control border px-1.5 text-lens font-bold wrap-anywhere in-data-compact:text-small ${highlight(task.ref)}`}
    >
      {shorten(task.name)}
    </button>
  );
}

function Explanation({ step: { text, hops }, flow }: { step: Step; flow: FlowView }): JSX.Element {
  const [first = 0, last = 0] = [hops[0], hops.at(-1)].map((hop) => (hop ? flow.hops.indexOf(hop) + 1 : 0));
  const openHops = (): void => {
    const { showHop, setDepth } = useNetworkView.getState();
    showHop(flow, first - 1);
    setDepth('hops');
  };
  return (
    <p className="flex min-h-6 items-center gap-2 text-body in-data-compact:text-small">
      <span aria-live="polite">{text}</span>
      {hops.length > 0 && (
        <button
          type="button"
          onClick={openHops}
          className="h-6 flex-none text-caption text-t2 underline underline-offset-2 hover:text-t1 phone:h-11"
        >
          {first === last ? t`Hop ${first}` : t`Hops ${first}–${last}`}
        </button>
      )}
    </p>
  );
}
