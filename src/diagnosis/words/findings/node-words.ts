/** User-facing sentences and remedies for failed or silent nodes, shared by several findings and stories. */

import { plural, t } from '@lingui/core/macro';
import type { Finding, NodeFigures } from '../../../protocol/finding.ts';
import { MANAGER_PORT } from '../../../protocol/swarm-ports.ts';
import { shortId } from '../docker-terms.ts';
import { firewallText } from './network-words.ts';
import { outageRemedy } from './outage-text.ts';
import { DEMOTE, REMOVE_NODE, type Remedy, runCommand } from './remedy.ts';

/** Names a node in a command. Docker refuses a host name that two entries have, so then it is the id (`twin`). */
export function nodeArgumentOf(node: string, findings: readonly Finding[]): string {
  const old = findings.find(({ code, subject }) => code === 'node-left' && subject.name === node);
  return old?.code === 'node-left' && old.figures.twin ? shortId(old.figures.twin) : node;
}

export const stillRunningText = (count: number): string =>
  plural(count, {
    one: 'One old container still runs there, out of the managers’ reach.',
    other: '# old containers still run there, out of the managers’ reach.',
  });

export const mayStillRunText = (): string => t`The old tasks may still run there.`;

export const removalRemedy = (node: string, role: NodeFigures['role'], isDown: boolean): Remedy => [
  role === 'manager' && runCommand(DEMOTE, { node }),
  runCommand(REMOVE_NODE, { node, when: isDown ? undefined : 'node-down' }),
];

/**
 * Returns the steps that bring a node back, or '' if the finding that it follows from (`cause`) has them. `outage` is
 * the host's fault, `also` are further ones, and `agent` says why the agent of a working host gets no session.
 */
export function absenceRemedy(
  node: string,
  { role, outage, also = [], agent }: NodeFigures,
  isDown: boolean,
  cause: Finding | undefined,
): Remedy {
  if (outage === 'machine-removed') return removalRemedy(node, role, isDown);
  if (outage === 'error' && cause) return '';
  if (agent?.dropsReplies)
    return runCommand('sudo iptables -I INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT', { host: node });
  if (agent?.error && !cause)
    return t`If the clocks are right, run \`docker swarm leave --force\` on ${node}, and join it again.`;
  // The finding that silences a working node has the remedy.
  if (agent || (!outage && silenceCauseText(cause))) return '';
  return [outage, ...also].map((fault) => outageRemedy(node, fault));
}

/** Says why the managers do not hear from a working node, or returns '' if that is unknown. */
export function silenceCauseText(cause: Finding | undefined, agent?: NodeFigures['agent']): string {
  if (agent?.dropsReplies) return t`Its firewall drops the managers’ replies.`;
  const { error, cutFrom: leader } = agent ?? {};
  if (error) return t`Its agent is refused: “${error}”.`;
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
