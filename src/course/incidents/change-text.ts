/** Describes a change in the review of an incident's fix. The sentences are passive, as Show me may have made it. */
import { t } from '@lingui/core/macro';
import { shortList } from '../../diagnosis/words/wording.ts';
import { readFault } from '../../protocol/fault-syntax.ts';
import { faultLabel } from '../format/fault-text.ts';
import type { Change } from './changes.ts';

const MAX_VALUE_LENGTH = 60;

/** Quotes a value that the learner has typed. */
function asCode(value: string): string {
  const plain = value.replaceAll('`', "'");
  return `\`${plain.length > MAX_VALUE_LENGTH ? `${plain.slice(0, MAX_VALUE_LENGTH)}…` : plain}\``;
}

export function changeText(change: Change): string {
  const { kind, what, added, host = '' } = change;
  const name = asCode(change.name);
  if (kind === 'host') return hostText(change);
  if (kind === 'node') return nodeText(change);
  if (kind === 'volume') return t`The volume ${name} on ${host} was removed.`;
  if (kind === 'directory')
    return added.length > 0 ? t`${name} was created on ${host}.` : t`${name} was deleted on ${host}.`;
  if (kind === 'swarm') {
    const label = faultLabel(readFault(added[0] ?? ''));
    return t`This action was used: ${label}.`;
  }
  const object = {
    service: t`The service ${name}`,
    network: t`The network ${name}`,
    config: t`The config ${name}`,
    secret: t`The secret ${name}`,
  }[kind];
  switch (what) {
    case 'created':
      return t`${object} was created.`;
    case 'removed':
      return t`${object} was removed.`;
    case 'recreated':
      return t`${object} was created anew.`;
    case 'forced':
      return t`${name} was updated with \`--force\`.`;
    case 'updated':
      return t`${name} was updated.`;
    case 'killed':
      return t`A container of ${name} was stopped by hand.`;
    default:
      return settingText(name, change, (value) => (value === 'true' ? `--${what}` : `--${what} ${value}`));
  }
}

function settingText(name: string, { added, removed }: Change, asWritten: (value: string) => string): string {
  const [gained = '', lost = ''] = [added, removed].map((values) =>
    shortList(values.map((value) => asCode(asWritten(value)))),
  );
  if (removed.length === 0) return t`${name} now has ${gained}.`;
  return added.length === 0 ? t`${name} no longer has ${lost}.` : t`${name} now has ${gained} in place of ${lost}.`;
}

function nodeText(change: Change): string {
  const { name: node, what, added } = change;
  const value = asCode(added[0] ?? '');
  switch (what) {
    case 'created':
    case 'recreated':
      return t`${node} became a new node of the swarm.`;
    case 'removed':
      return t`${node} is no longer a node of the swarm.`;
    case 'drained':
      return t`${node} was drained for a while.`;
    case 'availability':
      return t`The availability of ${node} was set to ${value}.`;
    case 'role':
      return t`The role of ${node} was set to ${value}.`;
    default:
      return settingText(node, change, (label) => `node.labels.${label}`);
  }
}

function hostText(change: Change): string {
  const { name: node, what, added, removed } = change;
  const isOn = added.length > 0;
  const value = shortList((isOn ? added : removed).map(asCode));
  switch (what) {
    case 'created':
      return t`The host ${node} was created.`;
    case 'removed':
      return t`The host ${node} was deleted.`;
    case 'power':
      return isOn ? t`${node} was powered on.` : t`${node} was powered off.`;
    case 'daemon':
      return isOn ? t`The Docker daemon on ${node} was started.` : t`The Docker daemon on ${node} was stopped.`;
    case 'cable':
      return isOn ? t`${node} was connected to the network.` : t`${node} was disconnected from the network.`;
    case 'rebooted':
      return t`${node} was powered off and on.`;
    case 'restarted':
      return t`The Docker daemon on ${node} was restarted.`;
    case 'reconnected':
      return t`${node} was disconnected for a while.`;
    case 'blocked':
      return isOn ? t`The firewall of ${node} now blocks ${value}.` : t`${node} no longer blocks ${value}.`;
    case 'mtu':
      return t`The MTU of ${node} was set to ${value}.`;
    case 'pulled':
      return t`${value} was pulled by hand on ${node}.`;
    case 'init':
      return t`A new swarm was created on ${node}.`;
    case 'left':
      return t`${node} left its swarm.`;
    case 'force-new-cluster':
      return t`\`--force-new-cluster\` made ${node} the only manager.`;
    case 'restored':
      return t`A copy of the swarm's data was restored on ${node}.`;
    default:
      return settingText(node, change, (text) => (what === 'iptables' ? `iptables -A ${text}` : text));
  }
}
