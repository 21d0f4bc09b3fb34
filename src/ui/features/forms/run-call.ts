/** Runs the command of the Call dialog, and then follows the request that it has sent through the network. */
import type { ButtonResult } from '../../../protocol/buttons.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { RequestRef } from '../../../protocol/request-story.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { findIdleTerminal } from '../../actions/container-terminal.ts';
import { runEffect, shownTerminal } from '../../actions/effects.ts';
import { followRequest, stopFollowing } from '../../actions/follow-request.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { setTerminalHost, showTerminal } from '../../state/dock.ts';
import { call } from '../../state/worker-client.ts';
import { TIMEOUT_SECONDS } from './call-command.ts';

/** Leaves time to pull and start a debug container. */
const LIMIT_SECONDS = TIMEOUT_SECONDS + 9;

/** Fails only if the command sent no request. A failed request counts as a success, because following it shows why. */
export async function runCall(
  host: string,
  name: string,
  command: string,
  shouldFollow: boolean,
): Promise<ButtonResult> {
  await stopFollowing();
  // Switches to an idle terminal, because one with an open shell would hold the output back.
  const terminalHost = await findIdleTerminal(host, shownTerminal());
  if (terminalHost) setTerminalHost(terminalHost);
  const { now } = await call({ call: 'moment' });
  const result = await runEffect({ type: 'command', host, command, skipsSeconds: LIMIT_SECONDS });
  const { snapshot } = useCluster.getState();
  const request = snapshot && findSentRequest(snapshot, host, name, now);
  if (!request) return result;
  if (!shouldFollow || !(await followRequest(request))) showTerminal();
  return { ...result, exit: 0 };
}

/** Finds the call's request. It is not always the latest one, because a loop in a terminal may have sent another. */
function findSentRequest(
  { typedRequest, network }: Snapshot,
  host: string,
  name: string,
  since: Micros,
): RequestRef | undefined {
  // `within` is null unless a server opened the flow while it handled another request.
  const isCall = ({ origin, target, within, openedAt }: FlowView): boolean =>
    origin.kind === 'container' &&
    origin.machine === host &&
    within === null &&
    openedAt >= since &&
    ([name, `tasks.${name}`].includes(target.host) || target.protocol === 'icmp');
  if (typedRequest && isCall(typedRequest.flow)) return typedRequest.ref;
  const flow = network?.flows.find(isCall);
  return flow && { flow: flow.id, sentAt: flow.openedAt };
}
