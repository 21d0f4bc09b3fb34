/** The view's row of controls: choose the level of detail and the request, run an example, and send a request. */
import { t } from '@lingui/core/macro';
import { FlaskConical, History, Send } from 'lucide-react';
import { type JSX, useEffect, useRef } from 'react';
import { type Route, routeOf } from '../../../diagnosis/requests/route.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import { followRequest, useCanFollow } from '../../actions/follow-request.ts';
import { Button } from '../../components/button.tsx';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { TabList } from '../../components/tabs.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { entryHost } from '../../state/entry-host.ts';
import { isLessonFigure } from '../../state/is-lesson-figure.ts';
import { usePendingTerms } from '../../state/pending-terms.ts';
import { sidebarWidth } from '../parts/columns/sidebar-width.ts';
import { FilterControl } from '../shared/controls/filter-control.tsx';
import { outcomeText, requestTitle } from '../shared/request/route-text.ts';
import { beginExample, examplesFor } from './examples.ts';
import { newestFirst } from './shown-request.ts';
import { useViewContext } from './view-context.ts';
import { type DetailLevel, pickRequest, setDepth, useNetworkView, useSendRequest } from './view-state.ts';

const MAX_LISTED_REQUESTS = 40;
const MAX_LISTED_NODES = 50;

/** From the width `fits` on, the row fits above the cards. From `labelled` on, every control has its label. */
const ROW = { fits: 700, labelled: 980 } as const;

/** On a phone, the row holds only the levels, and the view puts `PhoneControls` under its picture. */
export function Controls(): JSX.Element {
  const { stage } = useViewContext();
  const isPhone = useIsPhone();
  const depth = useNetworkView((state) => state.depth);
  const knowsVxlan = usePendingTerms(({ terms }) => !terms.includes('vxlan'));
  const isInLane = depth === 'route' && stage.width >= ROW.fits && stage.picture.width >= stage.picture.height;
  return (
    <div
      // The row would fill much of a lesson's figure on a phone, and the lesson has chosen the level already.
      hidden={isPhone && isLessonFigure}
      className={`z-10 flex flex-none flex-wrap items-center justify-end pr-3.5 phone:order-1 phone:px-2! phone:py-0.5 ${isInLane ? 'absolute inset-x-0 top-0' : ''}`}
      style={{ paddingLeft: sidebarWidth(stage.width).margin }}
    >
      <TabList<DetailLevel>
        name={t`Level of detail`}
        controls="network-depth"
        tabs={[
          { id: 'route', label: t`Client, node, task` },
          { id: 'steps', label: knowsVxlan ? t`VIP, DNS, VXLAN` : t`Packet details` },
          { id: 'hops', label: t`Hop table` },
        ]}
        active={depth}
        onChange={setDepth}
        className="mr-auto phone:w-full"
      />
      {!isPhone && <RequestControls />}
    </div>
  );
}

export function PhoneControls(): JSX.Element | null {
  return useIsPhone() && !isLessonFigure ? <RequestControls /> : null;
}

function RequestControls(): JSX.Element {
  const { snapshot, subject, stage, canSend } = useViewContext();
  const { route, drawn, port } = subject;
  const isIconOnly = stage.width < ROW.labelled;
  return (
    <div className="flex flex-wrap items-center justify-end gap-x-1 phone:gap-x-0">
      {route && (drawn || snapshot.network?.flows.length !== 0) && (
        <RequestPicker route={route} isIconOnly={isIconOnly} />
      )}
      {canSend && <ExamplesMenu isIconOnly={isIconOnly} />}
      {canSend && port && <SendControls port={port.port} />}
      <FilterControl hasLabel={false} />
    </div>
  );
}

function SendControls({ port }: { port: number }): JSX.Element | null {
  const { shown, subject } = useViewContext();
  const { machines } = shown;
  const sendRequest = useSendRequest();
  const chosen = useNetworkView(({ sentTo }) => sentTo?.node);
  const node = machines.find(({ name }) => name === chosen)?.name ?? entryHost(shown, port);
  if (!node) return null;
  const address = `${node}:${port}`;
  const sections = (): MenuSection[] => [
    {
      title: t`Published port`,
      selection: 'single',
      items: subject.ports.map((one) => ({
        label: `${one.port} (${one.name})`,
        checked: one.port === port,
        onAction: () => void sendRequest(node, one.port),
      })),
    },
    {
      title: t`Node`,
      selection: 'single',
      items: machines.slice(0, MAX_LISTED_NODES).map(({ name }) => ({
        label: name,
        checked: name === node,
        onAction: () => void sendRequest(name, port),
      })),
    },
  ];
  return (
    <>
      <Button
        variant="inviting"
        size="small"
        icon={Send}
        tooltip={<span translate="no">curl {address}</span>}
        onClick={() => void sendRequest(node, port)}
      >
        {t`Send a request`}
      </Button>
      <Menu variant="quiet" size="small" sections={sections} tooltip={t`Send a request to another node or port`}>
        {t`to ${address}`}
      </Menu>
    </>
  );
}

function ExamplesMenu({ isIconOnly }: { isIconOnly: boolean }): JSX.Element {
  const sections = (): MenuSection[] => {
    const { snapshot } = useCluster.getState();
    const items = (snapshot ? examplesFor(snapshot) : []).map((example) => ({
      label: example.title,
      onAction: () => beginExample(example),
    }));
    return [{ items: items.length > 0 ? items : [{ label: t`This needs a swarm with a leader`, disabled: true }] }];
  };
  return (
    <Menu variant="quiet" size="small" icon={FlaskConical} aria-label={t`Try…`} sections={sections}>
      {isIconOnly ? undefined : t`Try…`}
    </Menu>
  );
}

function RequestPicker({ route, isIconOnly }: { route: Route; isIconOnly: boolean }): JSX.Element {
  const { snapshot: shownSnapshot, subject } = useViewContext();
  const story = subject.followed?.story;
  const shown = story?.exchanges[0]?.flow ?? (subject.source === 'background' ? null : route.flow);
  const canFollow = useCanFollow();
  // We keep the last live snapshot, because that of a followed request's step lacks the requests that came later.
  const liveSnapshot = useRef(shownSnapshot);
  useEffect(() => {
    if (!shownSnapshot.followed) liveSnapshot.current = shownSnapshot;
  });
  const sections = (): MenuSection[] => {
    const snapshot = shownSnapshot.followed ? liveSnapshot.current : shownSnapshot;
    const { flows = [], sample } = snapshot.network ?? {};
    const pick = (id: number | 'sample', flow: FlowView): void => {
      pickRequest(id, flows);
      if (canFollow) void followRequest({ flow: flow.id, sentAt: flow.openedAt });
    };
    const background = sample
      ? [{ label: t`Background traffic`, checked: shown === null, onAction: () => pick('sample', sample) }]
      : [];
    const requests = newestFirst(flows)
      .slice(0, MAX_LISTED_REQUESTS)
      .map((flow) => ({
        id: String(flow.id),
        label: `${flow.within === null ? '' : '↳ '}${requestTitle(snapshot, flow)}`,
        description: `${timeText(flow.openedAt, 1)}, ${outcomeText(routeOf(snapshot, flow))}`,
        checked: flow.id === shown?.id,
        onAction: () => pick(flow.id, flow),
      }));
    return [{ selection: 'single', items: [...background, ...requests] }];
  };
  const time = timeText(story?.ref.sentAt ?? route.flow.openedAt, 0);
  const label = shown ? t`Request at ${time}` : t`Background traffic at ${time}`;
  return (
    <Menu
      variant="quiet"
      size="small"
      icon={History}
      aria-label={label}
      tooltip={t`Choose the request to show`}
      sections={sections}
    >
      {isIconOnly ? undefined : label}
    </Menu>
  );
}
