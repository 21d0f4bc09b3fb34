/** The Network view: one real request at three depths, with the controls to send another. */

import { t } from '@lingui/core/macro';
import { Network, Play } from 'lucide-react';
import { type JSX, type ReactNode, useEffect, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { isOutdated, type Route, routeOf } from '../../../diagnosis/requests/route.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { typingHost } from '../../actions/actions.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { TabList } from '../../components/tabs.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useAskedPanels } from '../../state/asked-panels.ts';
import { isMoving, useCluster } from '../../state/cluster-store.ts';
import { useComparison } from '../../state/comparison.ts';
import { useDock } from '../../state/dock.ts';
import { filterSnapshot, useFilter } from '../../state/filter.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { isComparisonFrame } from '../../state/is-comparison-frame.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { send } from '../../state/worker-client.ts';
import { useAskedService } from '../canvas/asked-service.ts';
import { isCompactView } from '../canvas/compact-view.ts';
import { FilterControl } from '../canvas/controls/filter-control.tsx';
import { useElementSize } from '../canvas/element-size.ts';
import { type PublishedPort, publishedPorts } from '../canvas/request/published-ports.ts';
import { type RouteText, routeText } from '../canvas/request/route-text.ts';
import { ScrollCue } from '../canvas/scroll-cue.tsx';
import { ExampleBar } from './example-bar.tsx';
import { HopTable } from './hop-table.tsx';
import { invitation } from './invitation.ts';
import { NetworksTable } from './networks-table.tsx';
import { PacketPicture } from './packet-picture.tsx';
import { ExamplesMenu, RequestPicker, SendControls } from './request-controls.tsx';
import { RouteDiagram } from './route-diagram.tsx';
import { routeModel } from './route-model.ts';
import { useSender } from './send-request.ts';
import { type Depth, flowRef, shownFlow, useNetworkView } from './shown-request.ts';
import { useUnreadFailure } from './unread-failure.ts';

const PUBLISH_COMMAND = 'docker service create --name hello --replicas 3 -p 8080:80 nginx';
/** From this height on, the second depth has space for both the steps and the table of networks. */
const TALL = 480;
const NARROW = 440;
/** Above a lesson's text, a narrow view keeps this much for the Send button, the outcome and the task at the path's end. */
const AROUND_PATH = 184;

export default function NetworkView(): JSX.Element | null {
  const snapshot = useNetworkSnapshot();
  return snapshot && <LoadedView snapshot={snapshot} />;
}

function LoadedView({ snapshot }: { snapshot: Snapshot }): JSX.Element {
  const depth = useNetworkView((state) => state.depth);
  const picked = useNetworkView((state) => state.picked);
  const selection = useCluster((state) => state.selection);
  const filter = useFilter((state) => state.text);
  const chosenPort = useSender((state) => state.port);
  const hidesSend = useHiddenParts(({ hidden }) => hidden.includes('send'));
  // A comparison applies its own actions to both sides at once.
  const canSend = useComparison((state) => state.active === null) && !isComparisonFrame() && !hidesSend;
  const hasLesson = useHasLesson();
  const [showsNetworks, setShowsNetworks] = useState(false);
  const [root, viewSize] = useElementSize<HTMLElement>();
  const [body, size] = useElementSize<HTMLDivElement>();
  const askedId = useAskedService();
  const wanted = shownFlow(
    snapshot.network,
    selection,
    picked,
    (one) => hasLesson && routeOf(snapshot, one).service?.id === askedId,
  );
  const sample = useSample(snapshot, depth !== 'route');
  const failure = useUnreadFailure(wanted !== null);
  const isChosen = depth !== 'route' || selection?.startsWith('flow:');
  const flow = (isChosen ? null : failure) ?? wanted ?? sample;
  const traced = wanted && flow;
  const route = flow && routeOf(snapshot, flow);
  const { machines, services } = filterSnapshot(snapshot, filter);
  const ports = publishedPorts(snapshot, services);
  const port =
    ports.find((one) => one.port === chosenPort) ?? ports.find((one) => one.service?.id === askedId) ?? ports[0];
  const service = services.find(({ id }) => id === askedId) ?? services[0];
  // Unless the user asks for it, an old path would suggest that requests still go to a task that has ended.
  const isOver =
    route !== null && traced !== null && !isChosen && picked?.id !== route.flow.id && isOutdated(snapshot, route);
  const drawn = isOver ? null : route;
  const subject = isOver
    ? { service: route.service, port: route.via === 'mesh' ? route.flow.target.port : undefined }
    : (port ?? { service });

  const asked = useAskedPanels((state) => state.panels);
  useEffect(() => {
    if (!asked) return;
    const isMiddle = asked.includes('packet') || asked.includes('networks');
    useNetworkView.getState().setDepth(asked.includes('hops') ? 'hops' : isMiddle ? 'steps' : 'route');
    setShowsNetworks(asked.includes('networks'));
    return () => useNetworkView.getState().setDepth('route');
  }, [asked]);

  // At the deeper levels, time slows while a request that the user sent passes its hops.
  useEffect(() => {
    if (depth === 'route') return;
    send({ type: 'time', watchPackets: true });
    return () => send({ type: 'time', watchPackets: false });
  }, [depth]);

  const isNarrow = size.width < NARROW;
  const isCompact = isCompactView(viewSize) && !isNarrow;
  const isTall = size.height >= TALL && size.width >= 1100;
  const hasNetworks = depth === 'steps' && (showsNetworks || isTall || !route);
  const hasSteps = depth === 'steps' && (!showsNetworks || isTall);
  return (
    <section
      ref={root}
      data-stage
      data-compact={isCompact || undefined}
      aria-label={t`Network`}
      className="@container flex h-full w-full flex-col overflow-y-auto bg-stage"
    >
      <div className="flex flex-none flex-wrap items-center gap-x-2 gap-y-1 px-4 pt-1 phone:px-2.5">
        <DepthTabs depth={depth} />
        {!isNarrow && <FilterControl />}
        {canSend && <ExamplesMenu isIconOnly={isNarrow} />}
        {canSend && port && <SendControls machines={machines} ports={ports} port={port} />}
      </div>
      <Summary {...{ snapshot, route, port, canSend, isCompact, isOver }} isTraced={traced !== null}>
        {depth === 'steps' && route && !isTall && (
          <Button size="small" icon={Network} onClick={() => setShowsNetworks(!showsNetworks)}>
            {showsNetworks ? t`Show this request` : t`Show all networks`}
          </Button>
        )}
        {route && <RequestPicker shown={traced} openedAt={route.flow.openedAt} />}
        {isNarrow && <FilterControl />}
      </Summary>
      <ExampleBar />
      <div
        ref={body}
        id="network-depth"
        role="tabpanel"
        aria-labelledby={`network-depth-tab-${depth}`}
        className="flex min-h-24 flex-1 flex-col overflow-x-hidden overflow-y-auto @max-[440px]:flex-none"
      >
        {depth === 'route' && size.width > 0 && (
          <RouteDiagram
            model={routeModel(snapshot, machines, drawn, subject)}
            route={drawn}
            {...{ size, canSend }}
            pathRoom={hasLesson && traced ? viewSize.height - AROUND_PATH : undefined}
          />
        )}
        {hasSteps && route && (
          <PacketPicture key={route.flow.id} snapshot={snapshot} route={route} isCompact={isCompact} />
        )}
        {hasNetworks && <NetworksTable machines={machines} services={services} />}
        {depth === 'hops' &&
          (route ? (
            <HopTable snapshot={snapshot} route={route} isSample={traced === null} />
          ) : (
            <p className="m-auto max-w-prose px-4 text-center text-lens text-t2">
              {t`After a request, this table lists every iptables rule, bridge and tunnel that its packet passed.`}
            </p>
          ))}
        <ScrollCue />
      </div>
      <ScrollCue />
    </section>
  );
}

/** Returns the snapshot, and renders again only when a part that this view shows has changed. */
function useNetworkSnapshot(): Snapshot | null {
  useCluster(
    useShallow(({ snapshot }) => {
      const { overlays, endpoints, balancers, flows, sample } = snapshot?.network ?? {};
      const { machines, nodes, services, links } = snapshot ?? {};
      return [machines, nodes, services, links, overlays, endpoints, balancers, flows, sample];
    }),
  );
  return useCluster.getState().snapshot;
}

/** Returns the latest sample of the background traffic. While `isHeld` the same one stays, so that it can be studied. */
function useSample({ network, now }: Snapshot, isHeld: boolean): FlowView | null {
  const sessionNumber = useCluster((state) => state.sessionNumber);
  const latest = network?.sample && network.sample.openedAt <= now ? network.sample : null;
  const [held, setHeld] = useState({ sample: latest, sessionNumber });
  const isValid = isHeld && held.sample !== null && held.sample.openedAt <= now && held.sessionNumber === sessionNumber;
  if (!isValid && (held.sample !== latest || held.sessionNumber !== sessionNumber))
    setHeld({ sample: latest, sessionNumber });
  return isValid ? held.sample : latest;
}

function DepthTabs({ depth }: { depth: Depth }) {
  return (
    <TabList<Depth>
      name={t`Level of detail`}
      controls="network-depth"
      tabs={[
        { id: 'route', label: t`Client, node, task` },
        { id: 'steps', label: t`VIP, DNS, VXLAN` },
        { id: 'hops', label: t`Hop table` },
      ]}
      active={depth}
      onChange={useNetworkView.getState().setDepth}
      className="mr-auto flex rounded-control border border-line2 phone:w-full"
      tabClass={(isActive) =>
        `h-[30px] px-3 text-body whitespace-nowrap first:rounded-l-[5px] last:rounded-r-[5px] not-first:border-l not-first:border-line2 phone:h-11 phone:flex-auto phone:px-1 ${isActive ? 'bg-inverse font-semibold text-on-inverse' : 'text-t2 hover:bg-raise hover:text-t1'}`
      }
    />
  );
}

interface SummaryProps {
  snapshot: Snapshot;
  route: Route | null;
  port: PublishedPort | undefined;
  canSend: boolean;
  isTraced: boolean;
  isOver: boolean;
  isCompact: boolean;
  children: ReactNode;
}

function Summary({ snapshot, route, port, canSend, isTraced, isOver, isCompact, children }: SummaryProps) {
  const { isWaiting, error } = useSender();
  const isPaused = !useCluster(isMoving);
  const isFiltered = useFilter((state) => state.text.trim() !== '');
  const isPending = isWaiting || route?.status === 'pending';
  const hasFailed =
    error !== '' || ((route?.status === 'failed' || route?.flow.serverError !== undefined) && !isWaiting);
  let text: RouteText;
  if (error !== '') text = { lead: t`The request could not be sent.`, explanation: error };
  else if (isWaiting && route?.status !== 'pending') text = { lead: t`The request is on its way.`, explanation: '' };
  else if (isOver)
    text = {
      lead: t`The task that answered has since ended.`,
      explanation: t`The service now has these tasks.`,
    };
  else text = route ? routeText(snapshot, route) : invitation(snapshot, port, isFiltered, canSend);
  if (isPending && isPaused) text = { ...text, explanation: `${text.explanation} ${t`Time is paused.`}`.trim() };
  return (
    <div className="flex min-h-11 flex-none flex-wrap items-center gap-x-2 px-4 py-0.5 in-data-compact:min-h-8 in-data-compact:py-0 phone:px-2.5">
      <p
        role="status"
        // Samples of the background traffic change every few seconds and would talk over everything else.
        aria-live={isTraced ? 'polite' : 'off'}
        aria-label={t`Outcome of the request`}
        className={`min-w-0 flex-1 basis-80 ${isCompact ? 'text-body/4' : 'text-large leading-5 @max-[900px]:text-lens @max-[440px]:min-h-[60px]'}`}
      >
        <b className={hasFailed ? 'text-danger' : ''}>{text.lead}</b> {text.explanation}
      </p>
      {isPending && isPaused && (
        <Button size="small" icon={Play} onClick={() => setPlaying(true)}>
          {t`Resume time`}
        </Button>
      )}
      {route?.status === 'failed' && isTraced && !isWaiting && (
        <Button size="small" onClick={() => useCluster.getState().select(flowRef(route.flow))}>
          {t`Why?`}
        </Button>
      )}
      {!port && !isFiltered && canSend && snapshot.quorum && (
        <Button variant="primary" tooltip={<span translate="no">{PUBLISH_COMMAND}</span>} onClick={publishService}>
          {t`Publish a service`}
        </Button>
      )}
      {children}
    </div>
  );
}

function publishService(): void {
  const { snapshot } = useCluster.getState();
  const host = snapshot && typingHost(snapshot, useDock.getState().terminalHost, PUBLISH_COMMAND);
  if (!host) return;
  useDock.setState({ terminalHost: host });
  typeCommand(host, PUBLISH_COMMAND);
}
