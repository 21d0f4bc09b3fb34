/** Renders the round role icon on the edge of a node's card. The ring around it is the Raft election timer. */
import { t } from '@lingui/core/macro';
import { CircleDashed, Crown, Hand, Laptop, type LucideIcon, PowerOff, Server, ServerOff, Shield } from 'lucide-react';
import type { ComponentProps, CSSProperties, JSX } from 'react';
import { conditionNote } from '../shared/node-condition.ts';
import type { CardNode } from './card-head.ts';
import { ElectionRing } from './clocks.tsx';

export const ROLE_ICONS = {
  leader: Crown,
  candidate: Hand,
  manager: Shield,
  worker: Server,
  off: PowerOff,
  failed: ServerOff,
  outside: CircleDashed,
  laptop: Laptop,
} satisfies Record<string, LucideIcon>;

export type Role = keyof typeof ROLE_ICONS;

export function roleOf({ tone, power, isManager }: Pick<CardNode, 'tone' | 'power' | 'isManager'>): Role {
  if (!power) return 'off';
  if (tone === 'member' || tone === 'down' || tone === 'unreachable') return isManager ? 'manager' : 'worker';
  return tone;
}

export function roleHint(node: Pick<CardNode, 'role' | 'tone' | 'power' | 'isManager'>): string {
  const { role } = node;
  switch (roleOf(node)) {
    case 'off':
      return conditionNote('off').hint;
    case 'leader':
      return t`Leader: the manager that the managers have elected. It alone schedules tasks and changes the swarm's state.`;
    case 'candidate':
      return t`Candidate: a manager that asks the others for their votes, to become the leader.`;
    case 'laptop':
      return t`Your own computer, from which you create and reach the machines.`;
    case 'manager':
      return t`Manager: it keeps a copy of the swarm's state and votes for the leader. It can run tasks too.`;
    case 'worker':
      return t`Worker: it runs the tasks that the leader assigns to it, and has no vote.`;
    default:
      return t`${role}: this host takes no part in the swarm now.`;
  }
}

interface Props {
  node: CardNode;
  style: CSSProperties;
  button?: ComponentProps<'button'> | undefined;
}

export function RoleBadge({ node, style, button }: Props): JSX.Element {
  const role = roleOf(node);
  const Icon = ROLE_ICONS[role];
  const shared = {
    className: 'node-role',
    style,
    'data-role': role,
    'data-layer': ['leader', 'candidate', 'manager', 'worker'].includes(role) ? 'managers' : undefined,
  };
  const icon = <Icon aria-hidden="true" strokeWidth={2.1} />;
  if (button)
    return (
      <button type="button" data-action data-hint={button['aria-label']} {...shared} {...button}>
        {icon}
      </button>
    );
  return (
    <span data-hint={node.hasTimer ? undefined : roleHint(node)} {...shared}>
      {icon}
      {node.hasTimer && <ElectionRing node={node.name} />}
    </span>
  );
}
