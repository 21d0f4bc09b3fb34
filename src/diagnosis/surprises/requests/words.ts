/** Builds the caption's sentence about failing requests, such as "Voting fails, because redis.1 was on node4." */
import { plural, t } from '@lingui/core/macro';
import type { RequestsCause, RequestsSurprise } from '../../../protocol/surprise.ts';
import { itemNoun, visitSubject } from '../../words/visits.ts';
import { shortList } from '../../words/wording.ts';

export function requestsText(surprise: RequestsSurprise): string {
  const { cause } = surprise;
  if (cause.is === 'absent-node' && cause.isOnly) {
    const nodes = shortList(cause.nodes);
    return t`Only the requests that go through ${nodes} fail.`;
  }
  const [effect, because] = [effectText(surprise), causeText(surprise)];
  return t({ message: `${effect}, ${because}.`, comment: 'A main clause, and the clause that gives its cause' });
}

/** Returns the effect alone, for use below a headline that has given the cause. */
export function requestsResultText({ visits, services: names, effect, items = '', cause }: RequestsSurprise): string {
  const [services, writes] = [shortList(names), itemNoun(items)];
  if (effect === 'uncounted') return t`New ${writes} are not counted as a result.`;
  if (visits.length > 1) return t`Visits fail as a result.`;
  const visit = visits[0] && visitSubject(visits[0]);
  if (visit) return t`${visit} fails as a result.`;
  return isSilent(cause)
    ? plural(names.length, { one: `So ${services} does not answer.`, other: `So ${services} do not answer.` })
    : t`Requests to ${services} are failing as a result.`;
}

/** Requests to such a service fail only when they time out, which they may not have yet. */
const isSilent = ({ is }: RequestsCause): boolean => is === 'lost' || is === 'paused';

function effectText({ effect, visits, services: names, items = '', cause }: RequestsSurprise): string {
  const [services, writes] = [shortList(names), itemNoun(items)];
  if (effect === 'uncounted') return t`New ${writes} are not counted`;
  if (visits.length > 1) return t`Visits fail`;
  const visit = visits[0] && visitSubject(visits[0]);
  if (visit) return t`${visit} fails`;
  if (!isSilent(cause)) return t`Requests to ${services} fail`;
  return plural(names.length, { one: `${services} does not answer`, other: `${services} do not answer` });
}

function causeText({ cause, services: names, visits, effect }: RequestsSurprise): string {
  const services = shortList(names);
  const nodes = 'nodes' in cause ? shortList(cause.nodes) : '';
  const [tasks, count] = 'tasks' in cause ? [shortList(cause.tasks), cause.tasks.length] : ['', 0];
  switch (cause.is) {
    case 'lost':
      if (visits.length === 0 && effect === 'all')
        return plural(names.length, {
          one: `because it ran only on ${nodes}`,
          other: `because they ran only on ${nodes}`,
        });
      return tasks
        ? plural(count, { one: `because ${tasks} was on ${nodes}`, other: `because ${tasks} were on ${nodes}` })
        : t`because ${services} ran only on ${nodes}`;
    case 'cut-off':
      return tasks
        ? plural(count, {
            one: `because ${tasks} is cut off on ${nodes}`,
            other: `because ${tasks} are cut off on ${nodes}`,
          })
        : t`because every task of ${services} is cut off on ${nodes}`;
    case 'paused':
      return tasks
        ? plural(count, { one: `because ${tasks} is paused`, other: `because ${tasks} are paused` })
        : t`because every task of ${services} is paused`;
    case 'no-task':
      return plural(names.length, {
        one: `because ${services} has no running task`,
        other: `because ${services} have no running task`,
      });
    case 'no-replicas':
      return plural(names.length, {
        one: `because ${services} has 0 replicas`,
        other: `because ${services} have 0 replicas`,
      });
    case 'removed':
      return plural(names.length, {
        one: `because ${services} was removed`,
        other: `because ${services} were removed`,
      });
    case 'no-leader':
      return t`because only a leader could replace the tasks of ${services}`;
    case 'no-node':
      return nodes
        ? t`because a constraint ties ${services} to ${nodes}`
        : t`because the scheduler finds no node for ${services}`;
    case 'hung': {
      const { target, node } = cause;
      return t`because ${services} still waits for the old ${target} on ${node}`;
    }
    case 'absent-node':
      return t`because some go through ${nodes}`;
    case 'firewall': {
      const { node } = cause;
      return t`because a firewall on ${node} drops packets`;
    }
    case 'partition':
      return t`because packets cannot cross the partition`;
    case 'degraded-link':
      return t`because a link is degraded`;
  }
}
