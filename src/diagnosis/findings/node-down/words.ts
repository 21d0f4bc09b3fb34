import { plural, t } from '@lingui/core/macro';
import { absenceRemedy, alsoText, NODE_LS, silenceCause, stillRunningText } from '../../words/findings/node-words.ts';
import { outageReason } from '../../words/findings/outage-text.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'node-down'> = ({ subject: { name: node }, figures }, cause) => {
  const { outage, also, role, agent, isVoting, isRepaired, stillRunning, listed, otherLeader } = figures;
  return {
    symptom: t`${node} is marked Down.`,
    cause: otherLeader
      ? t`It works in the other swarm, which ${otherLeader} leads.`
      : sentences(
          outage
            ? outageReason(outage)
            : isRepaired
              ? t`A fault has been repaired. Unless another remains, it is Ready again once a leader has heard from it.`
              : silenceCause(cause, agent) ||
                (agent
                  ? t`Its daemon runs, and its agent keeps trying the managers that it knows.`
                  : t`Its heartbeats stopped reaching the leader, for a reason that the managers cannot see.`),
          alsoText(also),
          stillRunning > 0 && stillRunningText(stillRunning),
          listed > 0 &&
            plural(listed, {
              one: 'docker service ls still counts its task as running.',
              other: 'docker service ls still counts its # tasks as running.',
            }),
          role === 'manager' && !isVoting && t`It still counts as a manager, so the swarm tolerates one failure fewer.`,
        ),
    command: NODE_LS,
    remedy: otherLeader || isRepaired ? '' : absenceRemedy(node, figures, true, cause),
  };
};
