/** Writes the Network view's text for when it has no request to show: where one could be sent, or why none can. */

import { t } from '@lingui/core/macro';
import { hasNoRunningManager } from '../../../diagnosis/assessment/quorum.ts';
import { type CaptionText, captionLines } from '../../../diagnosis/words/wording.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { nodeProblems } from '../shared/node-problems.ts';
import { openPorts, type PublishedPort } from '../shared/request/published-ports.ts';

export function emptyStateText(
  snapshot: Snapshot,
  published: PublishedPort | undefined,
  isFiltered: boolean,
  canSend: boolean,
): CaptionText {
  // If the user cannot send requests here, it does not matter that no port is published.
  if (!published && !canSend && !isFiltered && snapshot.services.some(({ networks }) => networks?.length))
    return captionLines(t`No request has been sent yet.`);
  if (!published) return withoutPort(snapshot, isFiltered);
  const { port, name, mode } = published;
  const open = openPorts(snapshot.network);
  const accepts = (machine: MachineView): boolean =>
    nodeProblems(snapshot, machine).length === 0 && open.get(machine.name)?.some((one) => one.port === port) === true;
  const isClosed = ![...open.values()].some((ports) => ports.some((one) => one.port === port));
  if (isClosed) return captionLines(t`No node accepts port ${port} until ${name} has a task that can answer.`);
  if (mode === 'ingress' && hasNoRunningManager(snapshot))
    return captionLines(
      t`No manager is running.`,
      t`The routing mesh needs none: it still publishes port ${port} for ${name}.`,
    );
  const isAcceptedEverywhere = snapshot.machines.every((one) => one.role === null || accepts(one));
  const meshText = isAcceptedEverywhere
    ? t`Every node accepts port ${port} for ${name}.`
    : t`The routing mesh publishes port ${port} for ${name}.`;
  return captionLines(
    mode === 'ingress' ? meshText : t`Only the nodes that run ${name} accept port ${port}.`,
    canSend ? t`Send a request to see where it goes.` : '',
  );
}

function withoutPort(snapshot: Snapshot, isFiltered: boolean): CaptionText {
  if (hasNoRunningManager(snapshot))
    return captionLines(t`No manager is running.`, t`Without one, the services are not known.`);
  if (isFiltered) return captionLines(t`No service that matches the filter publishes a TCP port.`);
  return snapshot.services.some(({ ports }) => ports.length > 0)
    ? captionLines(t`No fixed TCP port is published.`, t`This view sends its requests to such a port.`)
    : captionLines(t`No port is published yet.`, t`Clients reach a service through a published port.`);
}
