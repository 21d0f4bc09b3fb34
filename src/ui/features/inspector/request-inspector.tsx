/** The inspector for a selected request (a `flow`): its outcome, the causes of a failure, and a button to follow it. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { routeOf } from '../../../diagnosis/requests/route.ts';
import { requestQuestion } from '../../../diagnosis/why/questions/questions.ts';
import { followRequest, useCanFollow } from '../../actions/follow-request.ts';
import { Button, CloseButton } from '../../components/button.tsx';
import { eventsShown, useCluster } from '../../state/cluster-store.ts';
import { requestTitle, routeText } from '../../views/shared/request/route-text.ts';
import { Answer } from './why.tsx';

const noEvents: readonly never[] = [];

export function RequestInspector(): JSX.Element | null {
  const selection = useCluster((state) => state.selection);
  const flow = useCluster((state) =>
    state.snapshot?.network?.flows.find((one) => `flow:${one.id}` === state.selection),
  );
  const canFollow = useCanFollow();
  const cluster = useCluster.getState();
  const { snapshot } = cluster;
  if (!snapshot) return null;
  const text = flow && routeText(snapshot, routeOf(snapshot, flow));
  const hasFailed = flow && (flow.state === 'failed' || flow.hops.at(-1)?.result === 'dropped');
  const question = hasFailed && requestQuestion(flow, { snapshot, events: eventsShown(cluster) });
  return (
    <div
      className="flex min-h-0 flex-1 flex-col gap-3 overflow-y-auto px-5 py-4 *:flex-none"
      data-selection={selection}
    >
      <div className="flex items-start gap-3">
        <h2 className="min-w-0 flex-1 text-heading font-[650] break-words">
          {flow ? requestTitle(snapshot, flow) : t`Request`}
        </h2>
        <CloseButton
          aria-label={t`Close`}
          shortcut="Escape"
          className="desktop:order-first desktop:-ml-3"
          onClick={() => cluster.select(null)}
        />
      </div>
      {text ? (
        <p className="text-prominent">
          <b>{text.lead}</b> {text.explanation}
        </p>
      ) : (
        <p className="text-t2">{t`This request is not among the most recent ones at this point in time.`}</p>
      )}
      {flow && canFollow && (
        <Button className="self-start" onClick={() => void followRequest({ flow: flow.id, sentAt: flow.openedAt })}>
          {t`Follow this request`}
        </Button>
      )}
      {question && <Answer question={question} own={noEvents} />}
    </div>
  );
}
