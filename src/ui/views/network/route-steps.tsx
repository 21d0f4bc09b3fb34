/** The second depth: the request as up to five steps, from the DNS lookup to the task, each with its real addresses. */
import { t } from '@lingui/core/macro';
import { ArrowDown, ChevronRight, X } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import type { Hop, PacketStage } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { NO_SERVICE, serviceIdentity } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { BackendList, fitting } from '../canvas/backends/backend-list.tsx';
import { backendsAt } from '../canvas/backends/backends.ts';
import { gapsOf } from '../canvas/backends/gossip-gap.ts';
import { objectProps } from '../canvas/objects/object-props.ts';
import { useShortNames } from '../canvas/task-names.ts';
import { addressOf, portOf } from './names.ts';
import { PacketHeaders } from './packet-headers.tsx';
import type { Route } from './route.ts';
import { useNetworkView } from './shown-request.ts';

interface Step {
  title: string;
  where: string;
  figure: ReactNode;
  text: string;
  hops: readonly Hop[];
  /** Its figure cannot shrink as far as the others. */
  isWide?: boolean;
}

const MAX_CANDIDATES = 6;
const MAX_COMPACT_CANDIDATES = 3;
const MAX_ADDRESSES = 3;

export function RouteSteps(props: { snapshot: Snapshot; route: Route; isCompact: boolean }): JSX.Element {
  const { snapshot, route, isCompact } = props;
  const steps = [
    lookupStep(snapshot, route),
    entryStep(route),
    balancingStep(snapshot, route, isCompact ? MAX_COMPACT_CANDIDATES : MAX_CANDIDATES),
    overlayStep(route),
    taskStep(route),
  ].filter((step) => step !== null);
  const isFailing = route.drop !== null || route.status === 'failed';
  return (
    <ol
      aria-label={t`Steps of the request`}
      className="grid flex-none grid-cols-1 gap-x-4 gap-y-2 px-4 pb-1.5 in-data-compact:gap-x-1.5 in-data-compact:pb-1 @min-[440px]:grid-cols-2 @min-[640px]:grid-cols-3 @min-[900px]:max-h-72 @min-[900px]:grow @min-[900px]:grid-cols-[repeat(5,1fr)]"
    >
      {steps.map((step, index) => (
        <StepCard
          key={step.title}
          step={step}
          number={index + 1}
          route={route}
          isCompact={isCompact}
          hasFailed={isFailing && index === steps.length - 1}
        />
      ))}
    </ol>
  );
}

function StepCard(props: { step: Step; number: number; route: Route; hasFailed: boolean; isCompact: boolean }) {
  const { step, number, route, hasFailed, isCompact } = props;
  const { flow } = route;
  const [first = 0, last = 0] = [step.hops[0], step.hops.at(-1)].map((hop) => (hop ? flow.hops.indexOf(hop) + 1 : 0));
  const openHops = () => {
    const { showHop, setDepth } = useNetworkView.getState();
    showHop(flow, first - 1);
    setDepth('hops');
  };
  return (
    <li
      className={`relative flex ${step.isWide ? 'min-w-50 in-data-compact:min-w-57' : 'min-w-0'} flex-col rounded-card border ${isCompact ? 'px-1.5 py-0.5' : 'gap-1 px-2.5 py-1.5 @max-[1100px]:px-1.5'} ${hasFailed ? 'border-danger bg-danger-soft' : 'border-node-edge bg-node'}`}
    >
      {number > 1 && !isCompact && (
        <ChevronRight
          size={18}
          aria-hidden="true"
          className="absolute top-1/2 -left-[18px] hidden @min-[900px]:block"
        />
      )}
      <div>
        <h3
          className={`flex items-center gap-1.5 font-bold ${isCompact ? 'text-small' : 'text-lens @max-[1100px]:text-body'}`}
        >
          <span
            className={`grid size-5 flex-none in-data-compact:size-4 place-items-center rounded-full text-caption text-on-inverse ${hasFailed ? 'bg-danger' : 'bg-inverse'}`}
          >
            {hasFailed ? <X size={14} strokeWidth={3} role="img" aria-label={t`Failed`} /> : number}
          </span>
          {step.title}
        </h3>
        <p className="flex items-center justify-between gap-2 text-caption text-t2">
          <span className="truncate">{step.where}</span>
          {step.hops.length > 0 && (
            <button
              type="button"
              onClick={openHops}
              className="-my-1 h-6 flex-none underline underline-offset-2 hover:text-t1 phone:-my-3.5 phone:h-11"
            >
              {first === last ? t`Hop ${first}` : t`Hops ${first}–${last}`}
            </button>
          )}
        </p>
      </div>
      <div className="flex flex-1 flex-col justify-center in-data-compact:pt-0.5">{step.figure}</div>
      <p className={`text-t2 ${isCompact ? 'text-caption/3.5' : 'text-small @min-[1100px]:min-h-[54px]'}`}>
        {step.text}
      </p>
    </li>
  );
}

/** Shows that one name or address is turned into others. */
function Translation({ from, to, isError = false }: { from: string; to: readonly string[]; isError?: boolean }) {
  const shorten = useShortNames();
  const count = to.length - MAX_ADDRESSES;
  return (
    <div className="flex flex-col items-center text-center font-mono text-body break-all @max-[1100px]:text-caption">
      <span>{from}</span>
      <ArrowDown size={16} aria-hidden="true" />
      {to.slice(0, MAX_ADDRESSES).map((one) => (
        <b key={one} className={isError ? 'font-ui text-danger' : ''}>
          {shorten(one)}
        </b>
      ))}
      {count > 0 && <span className="font-ui text-caption text-t2">{t`+${count} more`}</span>}
    </div>
  );
}

const hopsIn = ({ attempt }: Route, ...stages: PacketStage[]): Hop[] =>
  attempt.filter(({ room }) => stages.includes(room));

function isVirtualIp({ network }: Snapshot, address: string | undefined): boolean {
  return network?.balancers.some(({ virtualIp }) => virtualIp === address) ?? false;
}

function lookupStep(snapshot: Snapshot, { flow, lookup, attempt, via }: Route): Step {
  const { host } = flow.target;
  const node = flow.origin.kind === 'outside' ? '' : flow.origin.machine;
  const step = { title: 'DNS', where: node ? t`on ${node}` : t`on the client`, hops: lookup ? [lookup] : [] };
  const isInContainer = flow.origin.kind === 'container';
  if (lookup?.result === 'dropped')
    return {
      ...step,
      figure: <Translation from={host} to={[t`not found`]} isError />,
      text: isInContainer
        ? t`The lookup failed. Docker's names resolve only on a container's own user-defined networks.`
        : t`Docker's DNS server answers only inside containers.`,
    };
  const addresses = lookup?.answer ?? [addressOf(attempt[0]?.after.dst ?? '')];
  const figure = <Translation from={host} to={addresses} />;
  // The tool resolves the name before it sends its first packet.
  if (addresses[0] === host && flow.target.protocol === 'icmp')
    return {
      ...step,
      figure,
      text: t`ping sends to an address. If it was given a name, it has looked that up before.`,
    };
  if (host === 'localhost') return { ...step, figure, text: t`localhost is the client itself.` };
  if (addresses[0] === host)
    return { ...step, figure, text: t`The client gave an IP address, so no lookup was needed.` };
  if (!lookup)
    return { ...step, figure, text: t`An ordinary host name. Service names resolve only inside containers.` };
  if (lookup.network === undefined)
    return { ...step, figure, text: t`Docker knows no such name, so the host's DNS server resolved it.` };
  return via === 'vip' || isVirtualIp(snapshot, addresses[0])
    ? { ...step, figure, text: t`Docker's DNS server (127.0.0.11) resolves a service name to its virtual IP.` }
    : { ...step, figure, text: t`Docker's DNS server (127.0.0.11) returned the containers' own addresses.` };
}

const isRefusal = ({ reason }: Hop): boolean => reason === 'port not published' || reason === 'connection refused';

function entryStep(route: Route): Step | null {
  const { flow, via, entry: node, attempt, drop } = route;
  const [client] = attempt;
  if (!client) return null;
  const { port } = flow.target;
  const address = addressOf(client.after.dst) || flow.target.host;
  const isUnrouted = client.result === 'dropped';
  if (node === null)
    return {
      title: t`Routing`,
      where: t`on the client`,
      hops: attempt,
      figure: <Translation from={address} to={[isUnrouted ? t`no route` : t`default route`]} isError={isUnrouted} />,
      text: isUnrouted
        ? t`None of the client's networks leads to this address.`
        : t`The packet takes the default route, and is addressed to no node or container.`,
    };
  const where = t`on ${node}`;
  const service = route.service?.name ?? flow.target.host;
  if (via === 'direct' || (flow.target.protocol === 'icmp' && via !== 'vip')) return null;
  if (via === 'vip')
    return {
      title: t`Virtual IP (VIP)`,
      where,
      hops: hopsIn(route, 'client', 'lb'),
      figure: <Translation from={address} to={[service]} />,
      text: t`One stable address for the whole service. The client's own node handles it.`,
    };
  const nat = attempt.find(({ room }) => room === 'nat');
  const end = attempt.findIndex(({ room }) => room === 'mark' || room === 'task' || room === 'app');
  const step = { title: t`Published port`, where, hops: end < 0 ? attempt : attempt.slice(0, end) };
  const from = port ? `${address}:${port}` : address;
  if (via === 'host-port')
    return {
      ...step,
      figure: <Translation from={from} to={[nat?.after.dst ?? '']} />,
      text: t`The port is bound to one container on this node. There is no load balancing.`,
    };
  if (via === 'mesh')
    return {
      ...step,
      figure: <Translation from={from} to={[nat?.after.dst ?? '']} />,
      text: t`The routing mesh redirects port ${port} to this node's own load balancer. This path needs no virtual IP (VIP).`,
    };
  const result = !drop ? node : isRefusal(drop.hop) ? t`refused` : t`no reply`;
  return {
    ...step,
    figure: <Translation from={from} to={[result]} isError={drop !== null} />,
    text: t`The request is addressed to the node itself.`,
  };
}

function balancingStep(snapshot: Snapshot, route: Route, limit: number): Step | null {
  const { balancing, entry: node } = route;
  const hops = hopsIn(route, 'mark', 'ipvs', 'snat');
  if (node === null || !hops.some(({ room }) => room === 'ipvs')) return null;
  const gap = gapsOf(snapshot).get(`${node}/${balancing?.mark}`);
  const all = balancing ? backendsAt(snapshot, balancing) : [];
  const rows = fitting(all, all.length > limit ? limit - 1 : limit);
  return {
    title: t`Load balancer (IPVS)`,
    where: t`on ${node}`,
    hops,
    figure: balancing?.candidates ? (
      <BackendList rows={rows} service={route.service?.id} form="column" more={all.length - rows.length} />
    ) : (
      <p className="text-center font-bold text-danger">{t`No task to choose`}</p>
    ),
    text: gap?.stale.size
      ? t`This node still lists a task that is gone, until gossip reports the loss.`
      : t`Linux's IP Virtual Server gives each new connection to the next task (round robin).`,
  };
}

function overlayStep(route: Route): Step | null {
  const { tunnel, attempt, entry: node, task } = route;
  const start = attempt.findIndex(({ room }) => room === 'vxlan' || room === 'bridge');
  if (node === null || start < 0) return null;
  const hops = attempt.slice(start).filter(({ room }) => room !== 'task' && room !== 'app');
  if (!tunnel?.encapsulation)
    return {
      title: t`Local bridge`,
      where: t`on ${node}`,
      hops,
      figure: <PacketHeaders hop={hops[0]!} />,
      text:
        hops[0]!.result === 'dropped'
          ? t`This node knew no container with that address.`
          : t`The container is on the same node, so the packet needs no VXLAN tunnel.`,
    };
  const { network, outerDst } = tunnel.encapsulation;
  const peer = task?.machine ?? outerDst;
  return {
    title: t`VXLAN tunnel`,
    isWide: true,
    where: `${node} → ${peer}`,
    hops,
    figure: <PacketHeaders hop={tunnel} />,
    text: t`Virtual Extensible LAN carries ${network} packets between nodes, inside UDP packets.`,
  };
}

function taskStep(route: Route): Step | null {
  const hops = hopsIn(route, 'task', 'app');
  const last = hops.at(-1);
  if (!route.task || !last) return null;
  const node = last.machine;
  const source = addressOf(last.after.src);
  const balancer = route.attempt.find(({ room }) => room === 'snat')?.machine;
  return {
    title: route.task.ref.startsWith('task:') ? t`Task` : t`Container`,
    where: t`on ${node}`,
    hops,
    figure: <TaskFigure route={route} address={portOf(last.after.dst) ? last.after.dst : addressOf(last.after.dst)} />,
    text: balancer
      ? t`It sees ${source}, the load balancer on ${balancer}, as its client: source network address translation (SNAT).`
      : t`It sees the request coming from ${source}.`,
  };
}

function TaskFigure({ route: { task, service }, address }: { route: Route; address: string }) {
  const theme = useCluster((state) => state.theme);
  const shorten = useShortNames();
  if (!task) return null;
  const { fill, edge, ink } = serviceIdentity(service?.hueIndex ?? NO_SERVICE, theme);
  return (
    <button
      type="button"
      {...objectProps(task.ref)}
      style={{ background: fill, borderColor: edge, color: ink }}
      className="mx-auto flex max-w-full flex-col items-center rounded-control border px-4 py-2 in-data-compact:px-1.5 in-data-compact:py-0.5"
    >
      <b className="text-large wrap-anywhere in-data-compact:text-small">{shorten(task.name)}</b>
      <span className="font-mono text-small">{address}</span>
    </button>
  );
}
