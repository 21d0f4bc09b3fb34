/** Writes the Network view's text for when it has no request to show: where one could be sent, or why none can. */
import { t } from '@lingui/core/macro';
import { hasNoRunningManager } from '../../../diagnosis/facts/working-quorum.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { nodeProblems } from '../canvas/node-problems.ts';
import { openPorts, type PublishedPort } from '../canvas/request/published-ports.ts';
import type { RouteText } from '../canvas/request/route-text.ts';

export function emptyStateText(
  snapshot: Snapshot,
  published: PublishedPort | undefined,
  isFiltered: boolean,
  canSend: boolean,
): RouteText {
  // If the user cannot send requests here, it does not matter that no port is published.
  if (!published && !canSend && !isFiltered && snapshot.services.some(({ networks }) => networks?.length))
    return { lead: t`No request has been sent yet.`, explanation: '' };
  if (!published) return withoutPort(snapshot, isFiltered);
  const { port, name, mode } = published;
  const open = openPorts(snapshot.network);
  const accepts = (machine: MachineView): boolean =>
    nodeProblems(snapshot, machine).length === 0 && open.get(machine.name)?.some((one) => one.port === port) === true;
  const isClosed = ![...open.values()].some((ports) => ports.some((one) => one.port === port));
  if (isClosed)
    return { lead: t`No node accepts port ${port} until ${name} has a task that can answer.`, explanation: '' };
  if (mode === 'ingress' && hasNoRunningManager(snapshot))
    return {
      lead: t`No manager is running.`,
      explanation: t`The routing mesh needs none: it still publishes port ${port} for ${name}.`,
    };
  const isAcceptedEverywhere = snapshot.machines.every((one) => one.role === null || accepts(one));
  const meshText = isAcceptedEverywhere
    ? t`Every node accepts port ${port} for ${name}.`
    : t`The routing mesh publishes port ${port} for ${name}.`;
  return {
    lead: mode === 'ingress' ? meshText : t`Only the nodes that run ${name} accept port ${port}.`,
    explanation: canSend ? t`Send a request to see where it goes.` : '',
  };
}

function withoutPort(snapshot: Snapshot, isFiltered: boolean): RouteText {
  if (hasNoRunningManager(snapshot))
    return { lead: t`No manager is running.`, explanation: t`Without one, the services are not known.` };
  if (isFiltered) return { lead: t`No service that matches the filter publishes a TCP port.`, explanation: '' };
  return snapshot.services.some(({ ports }) => ports.length > 0)
    ? { lead: t`No fixed TCP port is published.`, explanation: t`This view sends its requests to such a port.` }
    : { lead: t`No port is published yet.`, explanation: t`Clients reach a service through a published port.` };
}
