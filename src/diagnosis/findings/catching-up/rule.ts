/** A service has enough capacity again, and works off its queues. This rule reports that as a finding. */
import { latest } from '../../facts/history/event-ref.ts';
import { lossBefore } from '../overloaded/rule.ts';
import { type Rule, serviceSubject } from '../rule.ts';

export const catchingUp: Rule<'catching-up'> = (situation, found) =>
  situation.overloads.flatMap((overload) => {
    const { service, stage, since, loads, queue } = overload;
    if (stage !== 'catching-up') return [];
    // `since` is when the service fell behind. If it has got more tasks since, the finding dates from the newest one.
    const start = latest(situation.taskRecordsOf(service.id).map(({ running }) => running));
    const hasNewTasks = start !== null && start.at > since && loads.length > 1;
    return {
      severity: 'progress',
      subject: serviceSubject(service),
      since: hasNewTasks ? start.at : since,
      causes: [lossBefore(overload, situation, found)],
      figures: { tasks: loads.length, hasNewTasks, ...(queue && { queue: queue.service.name }) },
    };
  });
