/** The user-facing text for the finding that no node suits a global service. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { impossibleText, nearMissRemedy, nearMissText } from '../../words/findings/constraint-words.ts';
import { forceUpdate } from '../../words/findings/remedy.ts';
import { constraintRemedy } from '../../words/findings/service-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { code, shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'no-eligible-node'> = ({ subject: { name: service }, figures, isInStack }) => ({
  symptom: t`${service} runs nowhere.`,
  cause: causeText(figures),
  command: `docker service inspect --pretty ${service}`,
  remedy: [
    figures.nearMiss && nearMissRemedy(figures.nearMiss, service, isInStack),
    nodeRemedy(figures),
    figures.isJob && forceUpdate(service, 'advice-followed'),
  ],
  prevention: () => ({
    remedy: t`Keep a second node available that meets its constraints, if it has any.`,
    setting: ['deploy', 'placement', 'constraints'],
  }),
});

type Figures = FindingFigures['no-eligible-node'];

function causeText({ isJob, unmet, nearMiss }: Figures): string {
  if (nearMiss) return nearMissText(nearMiss);
  if (unmet) {
    const constraints = shortList(unmet.map((one) => code(one)));
    return unmet.map(impossibleText).find(Boolean) ?? t`No node meets its constraints: ${constraints}.`;
  }
  return isJob
    ? t`A global job picks its nodes when it starts, and has none that is Ready, Active and meets its constraints.`
    : t`A global service needs a node that is Ready, Active and meets its constraints, and there is none.`;
}

const nodeRemedy = ({ unavailable }: Figures): string =>
  unavailable ? t`Make ${unavailable} Ready and Active.` : constraintRemedy();
