/** The table of overlay networks by node, with their containers, load balancers, traffic and state of gossip. */
import { plural, t } from '@lingui/core/macro';
import { Split } from 'lucide-react';
import { type JSX, type RefObject, useLayoutEffect, useState } from 'react';
import { dropReasonText } from '../../../diagnosis/words/reasons.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { BalancerView, EndpointView, LoadFailure, LoadView, OverlayView } from '../../../protocol/network-view.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { withoutIds } from '../../../protocol/task-slot.ts';
import { Popover } from '../../components/popover.tsx';
import { NO_SERVICE } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useThrottled } from '../../state/hooks.ts';
import { serviceWithId } from '../../state/rows.ts';
import { BackendList } from '../parts/backends/backend-list.tsx';
import { useHighlight } from '../parts/highlight.ts';
import { useTaskStyle } from '../parts/task-style.ts';
import { backendsOf, isListed } from '../shared/backends/backends.ts';
import { gapsOf } from '../shared/backends/gossip-gap.ts';
import { useElementSize } from '../shared/element-size.ts';
import { TASK_SURFACE } from '../shared/hue-style.ts';
import { nodeProblems } from '../shared/node-problems.ts';
import { objectProps } from '../shared/objects/object-props.ts';
import { useNetworkColour } from '../shared/request/network-colour.ts';
import { openPorts } from '../shared/request/published-ports.ts';
import { conditionOn, problemText } from '../shared/task-condition.ts';
import { useShortNames } from '../shared/task-names.ts';
import { gapSentences, membershipSentences } from './gossip-text.ts';
import { LoadMeter, rateText } from './load-meter.ts';
import { useViewContext } from './view-context.ts';

const REFRESH_MS = 400;
const MAX_NODES = 50;
const MAX_CONTAINERS = 24;
const MAX_GOSSIP_SENTENCES = 3;
const MIN_COLUMNS_WIDTH = 728;
const OUTLINE = 'outline-t1 data-highlight:outline-2 data-[highlight=hovered]:outline-line2';

const readSnapshot = () => useCluster.getState().snapshot;

export function NetworksTable(): JSX.Element | null {
  const { machines } = useViewContext().shown;
  // Reads the store directly, because the view's own snapshot is not updated when only the traffic counts change.
  const snapshot = useThrottled(useCluster.subscribe, readSnapshot, REFRESH_MS);
  const [meter] = useState(() => new LoadMeter());
  const [scroller, isStacked] = useStacking(new Set(snapshot?.network?.overlays.map(({ name }) => name)).size);
  if (!snapshot?.network) return null;
  const { overlays, loads } = snapshot.network;
  const networks = [...new Map(overlays.map((overlay) => [overlay.network, overlay])).values()].sort(
    (a, b) => a.vni - b.vni,
  );
  const metered = meter.measure(loads, snapshot.now);
  const rates = new Map<string, number>();
  for (const [container, rate] of metered.flatMap(({ answers }) => [...answers]))
    rates.set(container, (rates.get(container) ?? 0) + rate);
  const ports = openPorts(snapshot.network);
  const hidden = machines.length - MAX_NODES;
  return (
    <section
      aria-label={t`Overlay networks`}
      data-stacked={isStacked || undefined}
      className="flex min-h-40 flex-1 flex-col border-t border-line in-data-compact:min-h-24"
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard. */}
      <div ref={scroller} tabIndex={0} className="relative min-h-0 flex-1 overflow-auto px-4">
        <table className="w-full border-collapse text-left text-small in-data-stacked:[&_:is(th,td)]:block in-data-stacked:[&_th]:w-auto">
          <thead className={isStacked ? undefined : 'sticky top-0 z-10 bg-stage'}>
            <tr className="in-data-stacked:flex in-data-stacked:flex-wrap">
              <th scope="col" className="w-px py-1 pr-4 font-normal text-t2 in-data-stacked:sr-only">{t`Node`}</th>
              {networks.map((overlay) => (
                <NetworkHeading key={overlay.network} overlay={overlay} />
              ))}
              {networks.length === 0 && <td className="text-t2">{t`No node has an overlay network.`}</td>}
            </tr>
          </thead>
          <tbody>
            {machines.slice(0, MAX_NODES).map((machine) => (
              <tr key={machine.name} className="border-t border-line align-top">
                <th scope="row" className="py-1 pr-4 font-normal">
                  <div className="flex items-center gap-x-2 whitespace-nowrap @max-[1100px]:flex-wrap">
                    <NodeButton name={machine.name} />
                    <span className="font-mono text-caption text-t2">{machine.address}</span>
                    {machine.power &&
                      ports.get(machine.name)?.map(({ port, protocol, mode }) => (
                        <span
                          key={`${port}/${protocol}`}
                          data-hint={t`A published port`}
                          data-shows={`port:${machine.name}/${port}/${protocol}`}
                          className="rounded-tag bg-raise px-1 font-mono text-caption"
                        >
                          {`:${port}${protocol === 'tcp' ? '' : `/${protocol}`}${mode === 'host' ? ' host' : ''}`}
                        </span>
                      ))}
                  </div>
                  <NodeProblems snapshot={snapshot} machine={machine} loads={metered.map(({ load }) => load)} />
                </th>
                {networks.map((overlay) => (
                  <td key={overlay.network} className="pr-3">
                    {machine.power && <Members {...{ snapshot, overlay, rates }} node={machine.name} />}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
        {hidden > 0 && (
          <p className="py-1 text-small text-t2">
            {plural(hidden, {
              one: '# more node is not shown. Use the filter to find it.',
              other: '# more nodes are not shown. Use the filter to find them.',
            })}
          </p>
        )}
      </div>
      <GossipStatus snapshot={snapshot} />
    </section>
  );
}

/**
 * Returns a ref for the table's scroller, and whether the cells of each row are stacked because the columns do not fit.
 */
function useStacking(columns: number): [RefObject<HTMLDivElement | null>, boolean] {
  const [scroller, { width }] = useElementSize<HTMLDivElement>();
  const [tooWide, setTooWide] = useState({ columns: 0, width: 0 });
  const isStacked = width < MIN_COLUMNS_WIDTH || (tooWide.columns === columns && tooWide.width === width);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element && !isStacked && element.scrollWidth > element.clientWidth) setTooWide({ columns, width });
  });
  return [scroller, isStacked];
}

function NodeButton({ name }: { name: string }): JSX.Element {
  return (
    <button
      type="button"
      {...objectProps(`machine:${name}`)}
      data-highlight={useHighlight(`machine:${name}`)}
      className={`h-6 rounded-control text-prominent font-bold phone:h-11 ${OUTLINE}`}
    >
      {name}
    </button>
  );
}

function NetworkHeading({ overlay }: { overlay: OverlayView }): JSX.Element {
  const color = useNetworkColour()(overlay.name);
  const details = [
    overlay.subnet,
    `VNI ${overlay.vni}`,
    overlay.encrypted && t`encrypted`,
    overlay.internal && t`internal`,
  ];
  return (
    <th scope="col" className="min-w-56 py-1 pr-3 font-normal">
      <div
        data-shows={`overlay:${overlay.name}`}
        data-hint={t`An overlay network, with its subnet and its VXLAN id (VNI)`}
        className="border-b-[3px]"
        style={{ borderColor: color }}
      >
        <b className="pr-2 text-body" style={{ color }}>
          {overlay.name}
        </b>
        <span className="text-caption text-t2">{details.filter(Boolean).join(', ')}</span>
      </div>
    </th>
  );
}

/** Shows what is wrong with a node, and how many requests of the load generators were dropped on it. */
function NodeProblems(props: { snapshot: Snapshot; machine: MachineView; loads: readonly LoadView[] }) {
  const { snapshot, machine, loads } = props;
  const dropped = new Map<LoadFailure['reason'], number>();
  for (const { machine: node, reason, count } of loads.flatMap(({ failures }) => failures))
    if (node === machine.name) dropped.set(reason, (dropped.get(reason) ?? 0) + count);
  const lines = [...dropped].map(([code, count]) => {
    const reason = dropReasonText(code);
    return plural(count, { one: `# request failed (${reason})`, other: `# requests failed (${reason})` });
  });
  return [...nodeProblems(snapshot, machine), ...lines].map((text) => (
    <p key={text} className="text-caption font-semibold text-danger @min-[1100px]:whitespace-nowrap">
      {text}
    </p>
  ));
}

interface MembersProps {
  snapshot: Snapshot;
  node: string;
  overlay: OverlayView;
  /** Answers per second by container. */
  rates: ReadonlyMap<string, number>;
}

/** Lists a node's load balancers and containers on one network, which it names when the table has no columns. */
function Members({ snapshot, node, overlay: { network, name }, rates }: MembersProps): JSX.Element | null {
  const { services } = useViewContext().shown;
  const color = useNetworkColour()(name);
  const isShown = ({ machine, service }: BalancerView | EndpointView): boolean =>
    machine === node && (service === null || services.some(({ id }) => id === service));
  const balancers = snapshot.network!.balancers.filter((one) => isShown(one) && one.network === network);
  const endpoints = snapshot.network!.endpoints.filter(
    (one) => isShown(one) && one.interfaces.some((device) => device.network === network),
  );
  const count = endpoints.length - MAX_CONTAINERS;
  if (balancers.length + endpoints.length === 0) return null;
  return (
    <div className="flex flex-wrap items-center gap-1 py-1">
      <b className="hidden in-data-stacked:block" style={{ color }}>
        {name}
      </b>
      {balancers.map((balancer) => (
        <Balancer key={balancer.key} snapshot={snapshot} balancer={balancer} />
      ))}
      {endpoints.slice(0, MAX_CONTAINERS).map((endpoint) => (
        <Member key={endpoint.container} snapshot={snapshot} network={network} endpoint={endpoint} rates={rates} />
      ))}
      {count > 0 && <span className="text-caption text-t2">{t`+${count} more`}</span>}
    </div>
  );
}

type MemberProps = Pick<MembersProps, 'snapshot' | 'rates'> & { network: string; endpoint: EndpointView };

function Member({ snapshot, network, endpoint, rates }: MemberProps): JSX.Element {
  const ref: ObjectRef = endpoint.task ? `task:${endpoint.task}` : `container:${endpoint.container}`;
  const condition = conditionOn(endpoint.machine, ref, snapshot);
  const hueIndex = serviceWithId(snapshot, endpoint.service)?.hueIndex ?? NO_SERVICE;
  const shorten = useShortNames();
  const problem = problemText(condition);
  const rate = rates.get(endpoint.container);
  return (
    <button
      type="button"
      {...objectProps(ref)}
      data-highlight={useHighlight(ref)}
      data-hint={t`A container, with its address on this network`}
      style={useTaskStyle({ look: condition.look, hueIndex }, 'line')}
      className={`flex h-6 items-center gap-1.5 px-1.5 text-caption whitespace-nowrap phone:h-11 ${TASK_SURFACE} ${OUTLINE}`}
    >
      <b>{shorten(withoutIds(endpoint.name))}</b>
      <span className="font-mono">{endpoint.interfaces.find((one) => one.network === network)?.address}</span>
      {problem && <span className="text-(--state-ink)">{problem}</span>}
      {endpoint.service !== null && endpoint.binding !== 'enabled' && <span>{t`no new connections`}</span>}
      {rate !== undefined && <b>{rateText(rate)}</b>}
    </button>
  );
}

function Balancer({ snapshot, balancer }: { snapshot: Snapshot; balancer: BalancerView }): JSX.Element {
  const shorten = useShortNames();
  const { name: service, machine: node, virtualIp, destinations } = balancer;
  const gap = gapsOf(snapshot).get(balancer.key);
  const pointer = snapshot.network?.pointers.find((one) => one.balancer === balancer.key);
  const count = pointer?.connections ?? 0;
  const tasks = destinations.filter(({ weight }) => weight > 0).length;
  return (
    <Popover
      data-fact
      size="small"
      icon={Split}
      variant={gap ? 'danger' : 'default'}
      data-shows={`balancer:${balancer.key}`}
      title={t`Load balancer for ${service} on ${node}`}
      tooltip={t`Load balancer for ${service} on ${node}`}
      content={() => (
        <div className="flex w-72 max-w-full flex-col gap-1 text-small">
          <b>{t`Load balancer for ${service} on ${node}`}</b>
          <p className="text-t2">
            {plural(count, {
              one: `Virtual IP ${virtualIp}, # connection so far. The task chosen last is highlighted.`,
              other: `Virtual IP ${virtualIp}, # connections so far. The task chosen last is highlighted.`,
            })}
          </p>
          <BackendList
            rows={backendsOf(snapshot, useCluster.getState().events.list, balancer).filter(isListed)}
            service={balancer.service}
            form="column"
          />
        </div>
      )}
    >
      <span className="text-caption">
        {balancerText(shorten(service), tasks)}
        {gap && ` (${t`out of date`})`}
      </span>
    </Popover>
  );
}

function balancerText(service: string, tasks: number): string {
  return plural(tasks, { one: `${service} VIP: # task`, other: `${service} VIP: # tasks` });
}

function GossipStatus({ snapshot }: { snapshot: Snapshot }) {
  const gaps = gapSentences(snapshot);
  const gossip = gaps.length > 0 ? gaps : membershipSentences(snapshot.network?.gossip ?? []);
  return (
    <div className="flex-none border-t border-line px-4 py-0.5 text-caption text-t2">
      <p className={gaps.length > 0 ? 'text-danger' : ''}>
        <b>{t`Gossip:`}</b> {gossip.slice(0, MAX_GOSSIP_SENTENCES).join(' ')}
        {gossip.length > MAX_GOSSIP_SENTENCES && ' …'}
      </p>
    </div>
  );
}
