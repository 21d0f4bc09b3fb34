/**
 * Builds a rule that reports a part of the stack file which `docker stack deploy` has ignored. The note ends when the
 * service is removed, or deployed without that part.
 */
import type { CommandsView } from '../../protocol/command-report.ts';
import type { FindingCode, FindingFigures } from '../../protocol/finding.ts';
import type { ServiceView } from '../../protocol/snapshot.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { type Rule, serviceSubject } from './rule.ts';

export function deployedRule<Code extends FindingCode>(
  check: (
    deployed: CommandsView['deployed'][number],
    service: ServiceView,
    situation: Situation,
  ) => FindingFigures[Code] | null,
): Rule<Code> {
  return (situation) =>
    (situation.snapshot.commands?.deployed ?? []).flatMap((deployed) => {
      const service = situation.serviceWithId(deployed.id);
      const figures = service && check(deployed, service, situation);
      if (!figures) return [];
      return { severity: 'note', subject: serviceSubject(service), since: { id: 0, at: deployed.at }, figures };
    });
}
