/** The sentences about nodes that several findings or stories share. */
import { plural, t } from '@lingui/core/macro';
import type { Finding, NodeFigures } from '../../../protocol/finding.ts';
import { MANAGER_PORT } from '../../../protocol/swarm-ports.ts';
import { firewallText } from './network-words.ts';
import { outageRemedy } from './outage-text.ts';
import { sentences } from './words.ts';

export const NODE_LS = 'docker node ls';

export const stillRunningText = (count: number): string =>
  plural(count, {
    one: 'One old container still runs there, out of the managers’ reach.',
    other: '# old containers still run there, out of the managers’ reach.',
  });

export function removal(entry: string, role: NodeFigures['role'], isDown: boolean): string {
  if (role === 'worker')
    return isDown ? t`Run docker node rm ${entry}.` : t`Once it is Down, run docker node rm ${entry}.`;
  return isDown
    ? t`Run docker node demote ${entry}, and then docker node rm ${entry}.`
    : t`Run docker node demote ${entry}, and once it is Down, docker node rm ${entry}.`;
}

export const alsoText = (also: NodeFigures['also'] = []): string =>
  sentences(
    also.includes('cable') && t`It is also disconnected.`,
    also.includes('partition') && t`Its links to the managers are cut too.`,
  );

export function absenceRemedy(
  node: string,
  { role, outage, also = [], agent }: NodeFigures,
  isDown: boolean,
  cause: Finding | undefined,
): string {
  if (outage === 'machine-removed') return removal(node, role, isDown);
  if (outage === 'error' && cause) return '';
  if (agent?.dropsReplies)
    return t`Accept replies on ${node}: sudo iptables -I INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT.`;
  if (agent?.error && !cause)
    return t`If the clocks are right, run docker swarm leave --force on ${node}, and join it again.`;
  // The finding that silences a working node has the remedy.
  if (agent || (!outage && silenceCause(cause))) return '';
  return sentences(...[outage, ...also].map((fault) => outageRemedy(node, fault)));
}

export function silenceCause(cause: Finding | undefined, agent?: NodeFigures['agent']): string {
  if (agent?.dropsReplies) return t`Its firewall drops the managers’ replies.`;
  if (agent?.error) {
    const [error, node] = [agent.error, cause?.subject.name];
    return sentences(t`Its agent is refused: ${error}.`, node && t`The clock of ${node} is wrong.`);
  }
  const leader = agent?.cutFrom;
  if (leader) return t`Its link to the leader ${leader} is cut.`;
  if (cause?.code === 'clock-wrong') return t`A wrong clock makes its heartbeats come too late.`;
  if (cause?.code === 'link-degraded') return t`Its heartbeats are lost or delayed on a bad link.`;
  if (cause?.code === 'partition')
    return cause.figures.disconnected
      ? t`The only manager is disconnected.`
      : t`A link between it and a manager is cut.`;
  return cause?.code === 'port-blocked'
    ? firewallText(cause.subject.name, String(MANAGER_PORT), cause.figures.from)
    : '';
}
