/**
 * Derives the goal labels, such as "Goal: drain node2", that the Overview pins to nodes and services. Only a goal that
 * asks for one simple change to an existing object gets such a flag. The lesson column lists all goals.
 */
import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Check } from '../format/check.ts';

export interface GoalFlag {
  on: ObjectRef;
  text: string;
}

/** Returns at most one flag per object: the first that these checks ask for. */
export function goalFlags(checks: readonly Check[], snapshot: Snapshot): GoalFlag[] {
  const flags = checks.flatMap((check) => flagsOf(check, snapshot));
  return flags.filter((flag, index) => flags.findIndex(({ on }) => on === flag.on) === index);
}

function flagsOf(check: Check, snapshot: Snapshot): GoalFlag[] {
  if ('all' in check) return check.all.flatMap((part) => flagsOf(part, snapshot));
  if ('held' in check) return flagsOf(check.held, snapshot);
  if ('service' in check) {
    const service = snapshot.services.find(({ name }) => name === check.service);
    const count = check.running ?? check.desired;
    if (service?.mode !== 'replicated' || typeof count !== 'number') return [];
    if (count === 0 || count === service.desired) return [];
    return [{ on: `service:${service.id}`, text: t`Goal: ${count} running` }];
  }
  if (!('node' in check || 'machine' in check)) return [];
  const name = 'node' in check ? check.node : check.machine;
  const text = 'node' in check ? nodeInstruction(check, snapshot) : machineInstruction(check, snapshot);
  return text === null ? [] : [{ on: `machine:${name}`, text }];
}

function nodeInstruction(check: Extract<Check, { node: string }>, snapshot: Snapshot): string | null {
  const name = check.node;
  const node = snapshot.nodes.find(({ machine }) => machine === name);
  if (!node) return null;
  if (check.availability === 'drain' && node.availability !== 'drain') return t`Goal: drain ${name}`;
  if (check.role === 'manager' && node.role === 'worker') return t`Goal: promote ${name}`;
  if (check.role === 'worker' && node.role === 'manager') return t`Goal: demote ${name}`;
  const mustBeUp = check.state === 'ready' || check.reachability === 'reachable';
  return mustBeUp ? machineInstruction({ machine: name, power: true, cable: true }, snapshot) : null;
}

function machineInstruction(check: Extract<Check, { machine: string }>, { machines }: Snapshot): string | null {
  const name = check.machine;
  const machine = machines.find((each) => each.name === name);
  if (!machine) return null;
  if ((check.power && !machine.power) || (check.cable && !machine.cable)) return t`Goal: bring ${name} back`;
  return check.power === false && machine.power ? t`Goal: power ${name} off` : null;
}
