/** Makes the rules about what `docker stack deploy` has left out. Their notes end when the service is removed or deployed without it. */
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
  return {
    needs: 'simulator',
    find: (situation) =>
      (situation.snapshot.commands?.deployed ?? []).flatMap((deployed) => {
        const service = situation.serviceWithId(deployed.id);
        const figures = service && check(deployed, service, situation);
        if (!figures) return [];
        return { severity: 'note', subject: serviceSubject(service), since: { id: 0, at: deployed.at }, figures };
      }),
  };
}
