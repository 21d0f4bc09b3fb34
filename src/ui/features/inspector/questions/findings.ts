/** The questions that trace the findings about a service back to their causes. */
import { plural, t } from '@lingui/core/macro';
import type { Finding } from '../../../../protocol/finding.ts';
import { eventWithId } from '../../../state/event-log.ts';
import { asked, type Known, type Question } from './question.ts';

/** The finding has said what is so. Its question adds only the chain of events. */
export function findingQuestions(serviceId: string, known: Known): Question[] {
  const questions = (known.snapshot.findings ?? [])
    .filter(({ subject }) => subject.kind === 'service' && subject.id === serviceId)
    .flatMap((finding) => {
      const event = eventWithId(known.own, finding.event) ?? eventWithId(known.events, finding.event);
      const isProblem = finding.severity === 'problem';
      return asked(known, questionOf(finding), event).map((question) => ({ ...question, isProblem }));
    });
  return questions.filter((one, index) => questions.findIndex(({ question }) => question === one.question) === index);
}

function questionOf(finding: Finding): string {
  const service = finding.subject.name;
  switch (finding.code) {
    case 'update-paused':
      return finding.figures.isRollback
        ? t`Why is the rollback of ${service} paused?`
        : t`Why is the update of ${service} paused?`;
    case 'crash-loop':
    case 'task-rejected':
    case 'unhealthy':
      return t`Why do tasks of ${service} fail?`;
    case 'not-restarted':
    case 'service-finished':
      return t`Why is a task of ${service} not restarted?`;
    case 'tasks-missing':
      return t`Why does ${service} lack tasks?`;
    case 'unallocated': {
      const { count } = finding.figures;
      return plural(count, {
        one: `Why is a task of ${service} still New?`,
        other: `Why are # tasks of ${service} still New?`,
      });
    }
    case 'unschedulable': {
      const { count } = finding.figures;
      return plural(count, {
        one: `Why is a task of ${service} still Pending?`,
        other: `Why are # tasks of ${service} still Pending?`,
      });
    }
    default:
      return t`How did ${service} get into this state?`;
  }
}
