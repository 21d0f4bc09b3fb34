/** The Network view: the followed or else the latest request at three depths, with the controls to send another. */

import { t } from '@lingui/core/macro';
import { Network, Play } from 'lucide-react';
import { type JSX, type ReactNode, useEffect, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { isOutdated, routeOf } from '../../../diagnosis/requests/route.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import { LOOKUP_FLOW } from '../../../protocol/request-story.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { typingHost } from '../../actions/actions.ts';
import { useCanFollow } from '../../actions/follow-request.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { TabList } from '../../components/tabs.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { useAskedPanels } from '../../state/asked-panels.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { isMoving, useCluster } from '../../state/cluster-store.ts';
import { useComparison } from '../../state/comparison.ts';
import { setTerminalHost, useDock } from '../../state/dock.ts';
import { filterSnapshot, useFilter } from '../../state/filter.ts';
import { type Followed, followedAt, useFollowed } from '../../state/followed.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { isComparisonFrame } from '../../state/is-comparison-frame.ts';
import { isLessonFigure } from '../../state/is-lesson-figure.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { useAskedService } from '../canvas/asked-service.ts';
import { isCompactView } from '../canvas/compact-view.ts';
import { FilterControl } from '../canvas/controls/filter-control.tsx';
import { useElementSize } from '../canvas/element-size.ts';
import { publishedPorts } from '../canvas/request/published-ports.ts';
import { outcomeText, requestTitle } from '../canvas/request/route-text.ts';
import { ScrollCue } from '../canvas/scroll-cue.tsx';
import { drawnStory } from '../canvas/story-tasks.ts';
import { ExampleBar } from './example-bar.tsx';
import { followedModel } from './followed-model.ts';
import { followedRoute } from './followed-route.ts';
import { HopTable } from './hop-table.tsx';
import { invitation } from './invitation.ts';
import { NetworksTable } from './networks-table.tsx';
import { isOvertaken } from './overtaken.ts';
import { PacketPicture } from './packet-picture.tsx';
import { PacketTitle } from './packet-title.tsx';
import { ExamplesMenu, RequestPicker, SendControls } from './request-controls.tsx';
import { RouteDiagram } from './route-diagram.tsx';
import { type RouteModel, routeModel } from './route-model.ts';
import { useSender } from './send-request.ts';
import { type Depth, flowRef, shownFlow, useNetworkView } from './shown-request.ts';
import { storyService, withStoryTasks } from './story-model.ts';
import { UnplacedTasks } from './unplaced-tasks.tsx';
import { useUnreadFailure } from './unread-failure.ts';

const PUBLISH_COMMAND = 'docker service create --name hello --replicas 3 -p 8080:80 nginx';
/** From this height on, the second depth has space for both the steps and the table of networks. */
const TALL = 480;
const NARROW = 440;
/** Above a lesson's text, a narrow view keeps this much for the Send button, the title and the task at the path's end. */
const AROUND_PATH = 150;

export default function NetworkView(): JSX.Element | null {
  const snapshot = useNetworkSnapshot();
  return snapshot && <LoadedView snapshot={snapshot} />;
}

function LoadedView({ snapshot }: { snapshot: Snapshot }): JSX.Element {
  const depth = useNetworkView((state) => state.depth);
  const followed = useShownStep();
  const picked = useNetworkView((state) => state.picked);
  const selection = useCluster((state) => state.selection);
  const filter = useFilter((state) => state.text);
  const chosenPort = useSender((state) => state.port);
  const hidesSend = useHiddenParts(({ hidden }) => hidden.includes('send'));
  // A comparison applies its own actions to both sides at once.
  const canSend = useComparison((state) => state.active === null) && !isComparisonFrame() && !hidesSend;
  const hasLesson = useHasLesson();
  // The choices would take half of a phone's figure, in which the step has chosen already.
  const hasChoices = !(useIsPhone() && isLessonFigure);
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
  // A request that is typed in paused time runs on a copy, and so is not among the flows.
  const typed = snapshot.typedRequest;
  const copied = typed?.ref.copyOf !== undefined && typed.ref.flow !== LOOKUP_FLOW ? typed.flow : null;
  const flow = copied ?? (isChosen ? null : failure) ?? wanted ?? sample;
  const traced = followed?.story.exchanges[0]?.flow ?? copied ?? (wanted && flow);
  const hasEvents = traced !== null && !followed && !copied;
  const route = followed ? followedRoute(snapshot, followed) : flow && routeOf(snapshot, flow);
  const { machines, services } = filterSnapshot(snapshot, filter);
  const ports = publishedPorts(snapshot, services);
  // Unless the user asks for it, an old path would suggest that requests still take it.
  const isAtRest = !followed && !copied && !isChosen && (!route || picked?.id !== route.flow.id);
  const isBroken = isAtRest && route !== null && isOvertaken(snapshot, route);
  const isOver = isBroken || (isAtRest && route !== null && isOutdated(snapshot, route));
  // A request of the user's own, and a lesson's choice, go before the story.
  const story = isAtRest && !hasLesson && !askedId && (!traced || isOver) ? drawnStory(snapshot) : null;
  const told = story ? storyService(snapshot, services) : undefined;
  const toldPort = told && ports.find((one) => one.service?.id === told.id);
  const port =
    ports.find((one) => one.port === chosenPort) ??
    ports.find((one) => one.service?.id === askedId) ??
    toldPort ??
    ports[0];
  const service = services.find(({ id }) => id === askedId) ?? services[0];
  const isAside =
    story &&
    route &&
    (route.flow.openedAt < story.startedAt ||
      (told && route.service?.id !== told.id && route.flow.target.port !== toldPort?.port));
  const drawn = isOver || isAside ? null : route;
  const subject = told
    ? (toldPort ?? { service: told })
    : route && traced && isOver
      ? { service: route.service, port: route.via === 'mesh' ? route.flow.target.port : undefined }
      : (port ?? { service });
  const model = (): RouteModel => {
    if (followed && route) return followedModel(snapshot, machines, route, followed);
    const plain = routeModel(snapshot, machines, drawn, subject);
    return story ? withStoryTasks(snapshot, { ...plain, service: plain.service ?? told }) : plain;
  };

  const asked = useAskedPanels((state) => state.panels);
  useEffect(() => {
    if (!asked) return;
    const isMiddle = asked.includes('packet') || asked.includes('networks');
    useNetworkView.getState().setDepth(asked.includes('hops') ? 'hops' : isMiddle ? 'steps' : 'route');
    setShowsNetworks(asked.includes('networks'));
    return () => useNetworkView.getState().setDepth('route');
  }, [asked]);

  // The table of networks would hide a story that begins.
  const followedFrom = followed?.story.ref.sentAt;
  useEffect(() => {
    if (followedFrom !== undefined) setShowsNetworks(false);
  }, [followedFrom]);

  const isFiltered = filter.trim() !== '';
  const title = (): ReactNode => {
    if (told && !toldPort && !drawn) {
      const { name } = told;
      return t`The tasks of ${name}, and how other services reach them.`;
    }
    if (!route || (!drawn && (!traced || told))) {
      const { lead, explanation } = invitation(snapshot, toldPort ?? port, isFiltered, canSend);
      return `${lead} ${explanation}`;
    }
    if (isBroken)
      return `${t`A node or link on the request's path has since failed.`} ${t`The service now has these tasks.`}`;
    if (isOver) return `${t`The task that answered has since ended.`} ${t`The service now has these tasks.`}`;
    if (followed && followed.step.kind !== 'recap')
      return depth !== 'route' && <PacketTitle {...{ followed, snapshot }} />;
    return `${requestTitle(snapshot, route.flow)}, ${outcomeText(route)}`;
  };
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
      <div
        hidden={!hasChoices}
        className="flex flex-none flex-wrap items-center gap-x-2 gap-y-1 px-4 pt-1 phone:px-2.5"
      >
        <DepthTabs depth={depth} />
        {!isNarrow && <FilterControl />}
        {canSend && <ExamplesMenu isIconOnly={isNarrow} />}
        {canSend && port && <SendControls machines={machines} ports={ports} port={port} />}
      </div>
      <div className="flex min-h-8 flex-none flex-wrap items-center gap-x-2 px-4 phone:px-2.5 phone:pt-1">
        <p data-testid="shown-request" className="min-w-0 flex-1 basis-80 text-small text-t2">
          {title()}
        </p>
        {story && !isNarrow && <UnplacedTasks snapshot={snapshot} />}
        <ResumeButton />
        {route?.status === 'failed' && hasEvents && (
          <Button size="small" onClick={() => useCluster.getState().select(flowRef(route.flow))}>{t`Why?`}</Button>
        )}
        {!port && !isFiltered && !followed && canSend && snapshot.quorum && (
          <Button
            variant="inviting"
            tooltip={<span translate="no">{PUBLISH_COMMAND}</span>}
            onClick={publishService}
          >{t`Publish a service`}</Button>
        )}
        {hasChoices && depth === 'steps' && route && !isTall && (
          <Button size="small" icon={Network} onClick={() => setShowsNetworks(!showsNetworks)}>
            {showsNetworks ? t`Show this request` : t`Show all networks`}
          </Button>
        )}
        {hasChoices && route && (drawn || snapshot.network?.flows.length !== 0) && (
          <RequestPicker snapshot={snapshot} shown={traced} openedAt={followedFrom ?? route.flow.openedAt} />
        )}
        {isNarrow && <FilterControl />}
      </div>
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
            model={model()}
            route={drawn}
            {...{ followed, size, canSend }}
            pathRoom={followed || (hasLesson && traced) ? viewSize.height - AROUND_PATH : undefined}
          />
        )}
        {hasSteps && route && <PacketPicture {...{ snapshot, route, followed, isCompact }} />}
        {hasNetworks && <NetworksTable machines={machines} services={services} />}
        {depth === 'hops' &&
          (route ? (
            <HopTable {...{ snapshot, route, followed, hasEvents }} />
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
      const { machines, nodes, services, links, typedRequest, followed } = snapshot ?? {};
      const story = snapshot && drawnStory(snapshot);
      return [
        machines,
        nodes,
        services,
        links,
        overlays,
        endpoints,
        balancers,
        flows,
        sample,
        typedRequest,
        followed && snapshot,
        story?.phase.is,
        story && snapshot?.tasks,
      ];
    }),
  );
  return useCluster.getState().snapshot;
}

/** A lookup by itself has no route to recap, so its one step stays. */
function useShownStep(): Followed | null {
  const followed = useFollowed();
  return followed?.exchange.kind === 'lookup' ? followedAt(followed.story, 0) : followed;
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
      className="mr-auto phone:w-full"
    />
  );
}

/** A request that is not followed waits for time to pass. */
function ResumeButton(): JSX.Element | null {
  const isWaiting = useSender((state) => state.isWaiting);
  const isPaused = !useCluster(isMoving);
  if (useCanFollow() || !isWaiting || !isPaused) return null;
  return <Button size="small" icon={Play} onClick={() => setPlaying(true)}>{t`Resume time`}</Button>;
}

function publishService(): void {
  const { snapshot } = useCluster.getState();
  const host = snapshot && typingHost(snapshot, useDock.getState().terminalHost, PUBLISH_COMMAND);
  if (!host) return;
  setTerminalHost(host);
  typeCommand(host, PUBLISH_COMMAND);
}
