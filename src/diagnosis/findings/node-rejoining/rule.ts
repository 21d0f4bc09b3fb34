/** A repaired node has not rejoined yet. This rule detects that, and words.ts has the text for the user. */

import { heldUpUntil } from '../../assessment/backoff.ts';
import { rejoiningNodes } from '../absence.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const nodeRejoining: Rule<'node-rejoining'> = (situation, found) =>
  rejoiningNodes(situation, found).map(({ machine, node, repaired, isHealed }) => ({
    severity: 'progress',
    subject: machineSubject(machine),
    since: repaired,
    causes: [repaired],
    figures: {
      role: node?.role === 'worker' ? 'worker' : (machine.role ?? 'worker'),
      ...(heldUpUntil(situation.reach.backoff, [machine.name]) !== null && { isBackedOff: true as const }),
      ...(isHealed && { isHealed }),
      ...(node?.state === 'down' && { isDown: true as const }),
    },
  }));
