/** One container of each service is killed. In a second experiment, so is the one that replaces it. */
import { t } from '@lingui/core/macro';
import type { Trial } from '../../../sandbox/copy/trial.ts';
import { type LiveTask, taskInPlaceOf } from '../../../sandbox/observer/standing.ts';
import type { Baseline } from '../baseline.ts';
import type { Plan } from '../plan.ts';
import type { Subject } from '../subjects.ts';

export function kill(trial: Trial, { machine, container }: LiveTask): void {
  trial.write(machine, 'POST', `/containers/${container.id}/kill`);
}

/** Waits until another task runs in the same slot. */
export function* successorOf({ world }: Trial, old: LiveTask): Generator<void, LiveTask, void> {
  for (;;) {
    const now = taskInPlaceOf(old, world.snapshot());
    if (now && now.task.id !== old.task.id) return now;
    yield;
  }
}

function crash({ id, service: { name }, live: [first], name: service }: Subject): Plan {
  return {
    kind: 'crash',
    subject: name,
    serviceId: id,
    title: t`A task of ${service} crashes`,
    act: (trial) => kill(trial, first!),
  };
}

export const crashes = ({ services }: Baseline): Plan[] => services.map(crash);

export function secondCrashes({ services }: Baseline): Plan[] {
  return services
    .filter(({ service }) => service.restarts !== 'never')
    .map((subject) => {
      const service = subject.name;
      return {
        ...crash(subject),
        kind: 'second-crash',
        title: t`A task of ${service} crashes twice`,
        *followUp(trial) {
          kill(trial, yield* successorOf(trial, subject.live[0]!));
        },
      };
    });
}
