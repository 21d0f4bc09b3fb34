/** The controls of the Network view: send a request, run an example, and pick which request is shown. */
import { t } from '@lingui/core/macro';
import { FlaskConical, History, Send } from 'lucide-react';
import { type JSX, useEffect, useRef } from 'react';
import { routeOf } from '../../../diagnosis/requests/route.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { followRequest, useCanFollow } from '../../actions/follow-request.ts';
import { Button } from '../../components/button.tsx';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { PublishedPort } from '../canvas/request/published-ports.ts';
import { outcomeText, requestTitle } from '../canvas/request/route-text.ts';
import { examplesFor, useExample } from './examples.ts';
import { useSender, useSendRequest } from './send-request.ts';
import { newestFirst, useNetworkView } from './shown-request.ts';

const MAX_LISTED_REQUESTS = 40;
const MAX_LISTED_NODES = 50;

interface SendProps {
  machines: readonly MachineView[];
  ports: readonly PublishedPort[];
  port: PublishedPort;
}

export function SendControls({ machines, ports, port: { port } }: SendProps): JSX.Element | null {
  const sendRequest = useSendRequest();
  const chosen = useSender((state) => state.node);
  const machine = machines.find(({ name }) => name === chosen) ?? machines.find(({ power }) => power) ?? machines[0];
  if (!machine) return null;
  const node = machine.name;
  const address = `${node}:${port}`;
  const sections = (): MenuSection[] => [
    {
      title: t`Published port`,
      selection: 'single',
      items: ports.map((one) => ({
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
        icon={Send}
        tooltip={<span translate="no">curl {address}</span>}
        onClick={() => void sendRequest(node, port)}
      >
        {t`Send a request`}
      </Button>
      <Menu sections={sections} tooltip={t`Send a request to another node or port`}>
        {t`to ${address}`}
      </Menu>
    </>
  );
}

export function ExamplesMenu({ isIconOnly }: { isIconOnly: boolean }): JSX.Element {
  const sections = (): MenuSection[] => {
    const { snapshot } = useCluster.getState();
    const items = (snapshot ? examplesFor(snapshot) : []).map((example) => ({
      label: example.title,
      onAction: () => useExample.setState({ example, step: 0 }),
    }));
    return [{ items: items.length > 0 ? items : [{ label: t`This needs a swarm with a leader`, disabled: true }] }];
  };
  return (
    <Menu icon={FlaskConical} aria-label={t`Try…`} sections={sections}>
      {isIconOnly ? undefined : t`Try…`}
    </Menu>
  );
}

/** `shown` is null while the view shows the background traffic. */
export function RequestPicker(props: { snapshot: Snapshot; shown: FlowView | null; openedAt: Micros }): JSX.Element {
  const { shown, openedAt } = props;
  const canFollow = useCanFollow();
  // The snapshot of a story's step lacks the requests that came later.
  const atRest = useRef(props.snapshot);
  useEffect(() => {
    if (!props.snapshot.followed) atRest.current = props.snapshot;
  });
  const sections = (): MenuSection[] => {
    const snapshot = props.snapshot.followed ? atRest.current : props.snapshot;
    const { flows = [], sample } = snapshot.network ?? {};
    const pick = (id: number | 'sample', flow: FlowView): void => {
      useNetworkView.getState().pick(id, flows);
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
  const time = timeText(openedAt, 0);
  return (
    <Menu variant="quiet" size="small" icon={History} tooltip={t`Choose the request to show`} sections={sections}>
      {shown ? t`Request at ${time}` : t`Background traffic at ${time}`}
    </Menu>
  );
}
