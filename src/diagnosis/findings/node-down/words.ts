import { t } from '@lingui/core/macro';
import { absenceRemedy, mayStillRunText, silenceCause, stillRunningText } from '../../words/findings/node-words.ts';
import { outageReason } from '../../words/findings/outage-text.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'node-down'> = ({ subject: { name: node }, figures }, cause) => {
  const { outage, role, agent, isVoting, isRepaired, stillRunning, listed, otherLeader } = figures;
  const { mayStillRun, newLeader: leader } = figures;
  const symptom = leader ? t`${node} is marked Down, and ${leader} is the new leader.` : t`${node} is marked Down.`;
  if (otherLeader) return { symptom, cause: t`It works in the other swarm, which ${otherLeader} leads.` };
  const silence = isRepaired
    ? t`A fault has been repaired, but no leader has heard from it yet.`
    : silenceCause(cause, agent) || t`Its heartbeats stopped reaching the leader.`;
  return {
    symptom,
    cause: outage ? outageReason(outage) : silence,
    details: sentences(
      stillRunning > 0 && stillRunningText(stillRunning),
      mayStillRun && mayStillRunText(),
      listed > 0 && t`\`docker service ls\` still counts what ran there as running.`,
      role === 'manager' && !isVoting && t`It still counts as a manager, so the swarm tolerates one failure fewer.`,
    ),
    remedy: !isRepaired && absenceRemedy(node, figures, true, cause),
  };
};
