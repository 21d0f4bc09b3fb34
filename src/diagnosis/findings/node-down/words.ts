/** The user-facing text for the finding that a node is marked Down. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { Finding, FindingFigures } from '../../../protocol/finding.ts';
import { absenceRemedy, mayStillRunText, silenceCauseText, stillRunningText } from '../../words/findings/node-words.ts';
import { outageReason } from '../../words/findings/outage-text.ts';
import { type FindingText, type FindingTextBuilder, sentences } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'node-down'> = ({ subject: { name: node }, figures }, cause, findings) => {
  const { outage, role, agent, isVoting, isRepaired, stillRunning, listed, otherLeader } = figures;
  const { mayStillRun, newLeader: leader } = figures;
  const symptom = leader ? t`${node} is marked Down, and ${leader} is the new leader.` : t`${node} is marked Down.`;
  if (otherLeader) return { symptom, cause: t`It works in the other swarm, which ${otherLeader} leads.` };
  const silence = isRepaired
    ? t`A fault has been repaired, but no leader has heard from it yet.`
    : silenceCauseText(cause, agent) || t`Its heartbeats stopped reaching the leader.`;
  return {
    symptom,
    cause: outage ? outageReason(outage) : silence,
    caption: captionOf(node, figures, findings),
    details: sentences(
      stillRunning > 0 && stillRunningText(stillRunning),
      mayStillRun && mayStillRunText(),
      listed > 0 && t`\`docker service ls\` still counts what ran there as running.`,
      role === 'manager' && !isVoting && t`It still counts as a manager, so the swarm tolerates one failure fewer.`,
    ),
    remedy: !isRepaired && absenceRemedy(node, figures, true, cause),
  };
};

/** The caption speaks of all nodes that are Down, and says what has become of their tasks. */
function captionOf(
  node: string,
  figures: FindingFigures['node-down'],
  findings: readonly Finding[],
): FindingText['caption'] {
  const down = findings.flatMap((one) => (one.code === 'node-down' ? one : []));
  const names = [...new Set(down.map(({ subject }) => subject.name))].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  const nodes = shortList(names);
  const hadTasks = down.some((one) => one.figures.listed > 0) && !figures.mayStillRun;
  return {
    ...(names.length > 1 && {
      lead: t`${nodes} are marked Down.`,
      rest: t`Their heartbeats stopped reaching the leader.`,
    }),
    ...(hadTasks && { recovered: t`All services run normally on the other nodes.` }),
    ...(figures.mayStillRun && { rest: leftOnNodeText(node, findings) }),
  };
}

function leftOnNodeText(node: string, findings: readonly Finding[]): string {
  const left = findings.flatMap((one) =>
    one.code === 'volume-left-behind' && one.figures.from === node ? one.figures.volume : [],
  );
  const volumes = shortList([...new Set(left)]);
  return volumes
    ? t`The old tasks may still run there, and the data in ${volumes} may have stayed behind.`
    : mayStillRunText();
}
