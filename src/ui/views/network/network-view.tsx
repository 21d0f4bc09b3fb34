/** The Network view: one request at three levels of detail (`depth`): its route, its steps and its hops. */
import './network.css';
import { t } from '@lingui/core/macro';
import { Network } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { Button } from '../../components/button.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { useComparison } from '../../state/comparison.ts';
import { filterSnapshot, useFilter } from '../../state/filter.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { isComparisonFrame } from '../../state/is-comparison-frame.ts';
import { useRequestedPanels } from '../../state/requested-panels.ts';
import { useStage } from '../parts/columns/use-stage.ts';
import { isCompactView } from '../shared/compact-view.ts';
import { ScrollCue } from '../shared/scroll-cue.tsx';
import { useCutStripHeight } from '../shared/tools/cut-strip.tsx';
import { ExampleBar } from './example-bar.tsx';
import { Heading } from './heading.tsx';
import { HopTable } from './hop-table.tsx';
import { NetworksTable } from './networks-table.tsx';
import { PacketPicture } from './packet-picture.tsx';
import { Controls, PhoneControls } from './request-controls.tsx';
import { RouteLevel } from './route-level.tsx';
import { isCaptionBusy, type Subject } from './subject.ts';
import { useSubject } from './use-subject.ts';
import { useViewContext, ViewContext } from './view-context.ts';
import { setDepth, useNetworkView } from './view-state.ts';

/** From this size on, the second level has space for both the steps and the table of networks. */
const LARGE = { width: 1100, height: 550 } as const;
const NARROW = 440;

export default function NetworkView(): JSX.Element | null {
  const snapshot = useNetworkSnapshot();
  return snapshot && <LoadedView snapshot={snapshot} />;
}

function LoadedView({ snapshot }: { snapshot: Snapshot }): JSX.Element {
  const depth = useNetworkView((state) => state.depth);
  const shown = filterSnapshot(
    snapshot,
    useFilter(({ text }) => text),
  );
  const [root, stage] = useStage(shown.machines.length);
  const subject = useSubject(snapshot, shown.services, !stage.isStacked);
  const hidesSend = useHiddenParts(({ hidden }) => hidden.includes('send'));
  // Sending is off during a side-by-side comparison, which applies its own actions to both sides at once.
  const canSend = useComparison((state) => state.active === null) && !isComparisonFrame() && !hidesSend;
  const networksTable = useNetworksTable(subject);
  const stripHeight = useCutStripHeight();
  const isCompact = isCompactView(stage) && stage.width >= NARROW;
  return (
    <section
      ref={root}
      data-stage
      data-compact={isCompact || undefined}
      aria-label={t`Network`}
      className="@container relative flex h-full w-full flex-col bg-stage"
    >
      <ViewContext value={{ snapshot, shown, subject, stage, isCompact, canSend }}>
        <Controls />
        <div
          id="network-depth"
          role="tabpanel"
          aria-labelledby={`network-depth-tab-${depth}`}
          style={{ marginBottom: depth === 'route' ? 0 : stripHeight }}
          className={`flex min-h-0 flex-1 ${depth === 'route' ? '' : 'flex-col overflow-x-hidden overflow-y-auto'}`}
        >
          {depth === 'route' ? <RouteLevel /> : <Details {...networksTable} />}
        </div>
      </ViewContext>
    </section>
  );
}

interface NetworksSwitch {
  showsNetworks: boolean;
  setShowsNetworks(isShown: boolean): void;
}

/** The second level has the packet's steps or the table of networks, and the third the table of hops. */
function Details({ showsNetworks, setShowsNetworks }: NetworksSwitch): JSX.Element {
  const { subject, stage } = useViewContext();
  const { route } = subject;
  const isPacketLevel = useNetworkView(({ depth }) => depth === 'steps');
  const isLarge = stage.height >= LARGE.height && stage.width >= LARGE.width;
  return (
    <>
      <div className="flex min-h-7 flex-none flex-wrap items-center gap-x-2 px-5 *:first:mr-auto phone:px-2.5">
        <Heading />
        <PhoneControls />
        {isPacketLevel && route && !isLarge && (
          <Button variant="quiet" size="small" icon={Network} onClick={() => setShowsNetworks(!showsNetworks)}>
            {showsNetworks ? t`Show this request` : t`Show all networks`}
          </Button>
        )}
      </div>
      <ExampleBar className="mx-4 mb-1" />
      {isPacketLevel && route && (!showsNetworks || isLarge) && <PacketPicture route={route} />}
      {isPacketLevel && (showsNetworks || isLarge || !route) && <NetworksTable />}
      {!isPacketLevel &&
        (route ? (
          <HopTable route={route} />
        ) : (
          <p className="m-auto max-w-prose px-4 text-center text-prominent text-t2">
            {t`After a request, this table lists every iptables rule, bridge and tunnel that its packet passed.`}
          </p>
        ))}
      <ScrollCue />
    </>
  );
}

/** A lesson's step chooses the level, and the table of networks, by its panels. */
function useNetworksTable({ followed }: Subject): NetworksSwitch {
  const [showsNetworks, setShowsNetworks] = useState(false);
  const asked = useRequestedPanels((state) => state.panels);
  useEffect(() => {
    if (!asked) return;
    if (asked.includes('hops')) setDepth('hops');
    else setDepth(asked.includes('packet') || asked.includes('networks') ? 'steps' : 'route');
    setShowsNetworks(asked.includes('networks'));
    return () => setDepth('route');
  }, [asked]);
  // Closes the table of networks when the user begins to follow a request, because it would hide that request.
  const followedFrom = followed?.story.ref.sentAt;
  useEffect(() => {
    if (followedFrom !== undefined) setShowsNetworks(false);
  }, [followedFrom]);
  return { showsNetworks, setShowsNetworks };
}

/** Returns the snapshot, and renders again only when a part that this view shows has changed. */
function useNetworkSnapshot(): Snapshot | null {
  useCluster(
    useShallow(({ snapshot }) => {
      const { overlays, endpoints, balancers, flows, sample } = snapshot?.network ?? {};
      const { machines, nodes, services, tasks, links, typedRequest, followed } = snapshot ?? {};
      const caption = [Boolean(snapshot?.story), snapshot && isCaptionBusy(snapshot)];
      const cluster = [machines, nodes, services, tasks, links, ...caption];
      return [...cluster, overlays, endpoints, balancers, flows, sample, typedRequest, followed && snapshot];
    }),
  );
  return useCluster.getState().snapshot;
}
