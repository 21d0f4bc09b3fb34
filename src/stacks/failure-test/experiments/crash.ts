/** One container of each service is killed. */
import { t } from '@lingui/core/macro';
import type { Plan, Subjects } from '../plan.ts';

export function crashes({ services }: Subjects): Plan[] {
  return services.map(({ service: { id, name }, live: [first], name: service }) => ({
    kind: 'crash',
    subject: name,
    serviceId: id,
    title: t`A task of ${service} crashes`,
    act: (trial) => trial.write(first!.machine, 'POST', `/containers/${first!.container.id}/kill`),
  }));
}
