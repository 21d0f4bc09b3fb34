/** The experiments of a failure test, and what each does to the cluster. */
import { t } from '@lingui/core/macro';
import { LABEL_PREFIX } from '../../lib/behaviour/labels.ts';
import type { Node, Service } from '../../protocol/engine-api.ts';
import type { ExperimentKind } from '../../protocol/failure-test.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { managerOf, type Standing } from './standing.ts';

export interface Plan {
  kind: ExperimentKind;
  subject: string;
  title: string;
  /** The service that a crash or an update is about. */
  serviceId?: string;
  /** Returns the id of its request, if it sends one. */
  act(trial: Trial): number | null;
}

/** Real programs need a moment before they listen, and that moment is when an update loses requests. */
export const ASSUMED_STARTUP_SECONDS = 2;

export const startPlan = (): Plan => ({ kind: 'start', subject: '', title: t`The services start`, act: () => null });

/** `standings` are those of the services that run as they should. */
export function plansFor(
  snapshot: Snapshot,
  standings: readonly Standing[],
  nameOf: (service: string) => string,
): Plan[] {
  const { nodes, machines, quorum } = snapshot;
  const ready = machines.flatMap(({ power, nodeId }) =>
    nodes.filter(({ id, state }) => power && id === nodeId && state === 'ready'),
  );
  const running = standings.filter(({ live }) => live.length > 0);
  return [
    ...ready.map(({ machine }) => failure(machine, machine === quorum?.leader)),
    ...ready.filter(({ availability }) => availability !== 'drain').map(({ id, machine }) => drain(id, machine)),
    ...running.map((standing) => crash(standing, nameOf(standing.service.name))),
    ...running.map((standing) => update(standing, nameOf(standing.service.name))),
  ];
}

function failure(node: string, isLeader: boolean): Plan {
  return {
    kind: isLeader ? 'leader' : 'node',
    subject: node,
    title: isLeader ? t`The leader, ${node}, fails` : t`${node} fails`,
    act(trial) {
      trial.fault({ kind: 'power-off', machine: node });
      return null;
    },
  };
}

function drain(id: string, node: string): Plan {
  return {
    kind: 'drain',
    subject: node,
    title: t`${node} is drained`,
    act: (trial) => change<Node>(trial, `/nodes/${id}`, ({ Spec }) => ({ ...Spec, Availability: 'drain' })),
  };
}

function crash({ service: { id, name }, live }: Standing, service: string): Plan {
  const { machine, container } = live[0]!;
  return {
    kind: 'crash',
    subject: name,
    serviceId: id,
    title: t`A task of ${service} crashes`,
    act: (trial) => trial.write(machine, 'POST', `/containers/${container.id}/kill`),
  };
}

function update(standing: Standing, service: string): Plan {
  const { id, name } = standing.service;
  const slow = startsAtOnce(standing) && { [`${LABEL_PREFIX}startup`]: `${ASSUMED_STARTUP_SECONDS}s` };
  return {
    kind: 'update',
    subject: name,
    serviceId: id,
    title: t`${service} is updated`,
    act: (trial) =>
      change<Service>(trial, `/services/${id}`, ({ Spec }) => {
        const { ContainerSpec, ForceUpdate = 0 } = Spec.TaskTemplate;
        const container = { ...ContainerSpec, Labels: { ...ContainerSpec?.Labels, ...slow } };
        return {
          ...Spec,
          TaskTemplate: { ...Spec.TaskTemplate, ContainerSpec: container, ForceUpdate: ForceUpdate + 1 },
        };
      }),
  };
}

/** Returns true if something stands in for the service's program, and nobody has said how long that takes to start. */
export function startsAtOnce({ live: [first] }: Standing): boolean {
  const { standIn, behaviour = [] } = first?.container ?? {};
  const defines = (pattern: RegExp): boolean => behaviour.some((setting) => pattern.test(setting));
  return (standIn || defines(/^(ports|calls|response|status):/)) && !defines(/^startup:/);
}

function change<Stored extends Node | Service>(
  trial: Trial,
  path: string,
  specOf: (now: Stored) => Stored['Spec'],
): number {
  const manager = managerOf(trial.world.snapshot());
  const now = trial.get<Stored>(manager, path);
  if (!now) throw new Error(`${manager} cannot read ${path}`);
  return trial.write(manager, 'POST', `${path}/update`, { version: String(now.Version.Index) }, specOf(now));
}
