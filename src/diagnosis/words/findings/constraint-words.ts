/** Says why no node meets a constraint, and how to make one meet it. */
import { t } from '@lingui/core/macro';
import { hasUnknownKey, parseConstraints } from '../../../docker/constraints.ts';
import type { LabelNearMiss } from '../../../protocol/finding.ts';
import { commandToSet, optionText } from '../../../protocol/settings.ts';
import { code } from '../wording.ts';
import { type Remedy, runCommand } from './remedy.ts';

/** Returns an empty string for a constraint that some node could meet. */
export function impossibleText(text: string): string {
  const constraint = code(text);
  if (/^node\.role\s*==(?!\s*(manager|worker)\s*$)/i.test(text))
    return t`${constraint} cannot match: the roles are \`manager\` and \`worker\`.`;
  return hasUnknownKey(text)
    ? t`${constraint} needs a key such as \`node.role\`, \`node.hostname\` or \`node.labels.NAME\`.`
    : '';
}

const descriptorOf = ({ scope, key }: LabelNearMiss['label']): string => `${scope}.labels.${key}`;

export function nearMissText({ is, node, wanted, ...miss }: LabelNearMiss): string {
  const label = code(miss.label.value ? `${miss.label.key}=${miss.label.value}` : miss.label.key);
  const [constraint, key, value] = [code(miss.constraint), code(wanted.key), code(wanted.value)];
  const descriptor = code(descriptorOf(miss.label));
  switch (is) {
    case 'prefixed':
      return t`${node} has the label ${label}, but that prefix belongs only in the constraint.`;
    case 'scope':
      return miss.label.scope === 'node'
        ? t`${node} has ${label} as a node label, but ${constraint} reads only the daemon’s labels.`
        : t`${node} has ${label} as an engine label, but ${constraint} reads only node labels.`;
    case 'unscoped':
      return t`${constraint} matches no node, because the label on ${node} is read as ${descriptor}.`;
    case 'case':
      return t`${node} has the label ${label}, but the constraint asks for ${key}, and keys are case-sensitive.`;
    case 'key':
      return t`${node} has the label ${label}, but the constraint asks for the key ${key}.`;
    case 'value':
      return t`${node} has the label ${label}, but the constraint asks for the value ${value}.`;
  }
}

/** Where the two only differ, either may be wrong, so both repairs are offered. */
export function nearMissRemedy(miss: LabelNearMiss, service: string, isInStack = false): Remedy {
  const { is, node, label, wanted } = miss;
  const isKeyWrong = is !== 'value' && is !== 'scope' && is !== 'unscoped';
  const options = [
    isKeyWrong && optionText('label-rm', label.key),
    optionText('label-add', `${wanted.key}=${wanted.value}`),
  ];
  const relabel = ['docker node update', ...options.filter(Boolean)].join(' ');
  // A daemon's labels are in its configuration, where no command changes them.
  const canRelabel = label.scope === 'node' && /^node\.labels\./i.test(miss.constraint.trim());
  if (is === 'prefixed' && canRelabel) return runCommand(relabel, { node });
  const matching = `${descriptorOf(label)}==${label.value}`;
  const constraint = code(matching);
  const update = code(commandToSet({ name: 'constraint', object: service, value: miss.constraint }, matching));
  const command = code(`${relabel} ${node}`);
  return [
    parseConstraints([matching]).ok &&
      (isInStack
        ? t`If that label is meant, change the constraint to ${constraint} in the stack file, and deploy it again.`
        : t`If that label is meant, change the constraint: ${update}.`),
    canRelabel && t`If the label is wrong, change it: ${command}.`,
  ];
}
