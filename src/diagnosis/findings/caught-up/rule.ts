/** A service has worked off its queues within the last 30 s. This rule reports that as a finding. */
import { type Rule, serviceSubject } from '../rule.ts';

export const caughtUp: Rule<'caught-up'> = ({ overloads }) =>
  overloads
    .filter(({ stage }) => stage === 'caught-up')
    .map(({ service, since, loads, queue }) => ({
      severity: 'note',
      subject: serviceSubject(service),
      since: since,
      figures: { tasks: loads.length, ...(queue && { queue: queue.service.name }) },
    }));
