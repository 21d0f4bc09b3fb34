import { t } from '@lingui/core/macro';
import {
  canReturn,
  type FindingFigures,
  isLostForGood,
  type MissingManager,
  type QuorumFigures,
} from '../../../protocol/finding.ts';
import type { RaftBlock } from '../../../protocol/reachability.ts';
import { MANAGER_PORT } from '../../../protocol/swarm-ports.ts';
import {
  FORCE_NEW_CLUSTER,
  informedRemedy,
  keepRunning,
  lastResort,
  restoreBackup,
} from '../../words/findings/cluster-words.ts';
import { firewallText, openPort, restoreQuality } from '../../words/findings/network-words.ts';
import { lockedText, outageRemedy, outageText } from '../../words/findings/outage-text.ts';
import { sentences, type Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'quorum-lost'> = ({ figures, severity }) => {
  const { quorum, missing, containers, disconnected, firewalled, forcing, outdated } = figures;
  const names = listOf([...new Set(missing.map(({ node }) => node))]);
  const [only] = missing;
  const locked = missing.filter(({ outage }) => outage === 'locked').map(({ node }) => node);
  const command = FORCE_NEW_CLUSTER;
  if (!quorum)
    return {
      symptom: t`The swarm has lost its quorum.`,
      cause: sentences(
        names ? t`Last reported unreachable: ${names}.` : t`A manager reports that too few managers are in contact.`,
        t`Containers on working nodes keep running, but nothing is changed or replaced until a majority of the managers is back.`,
      ),
      command: 'docker node ls',
      remedy: sentences(
        t`Bring back enough managers for a majority.`,
        t`If they are gone for good, run ${command} on a manager that is left.`,
      ),
    };
  if (forcing)
    return {
      symptom: t`The swarm has no quorum, so it accepts no changes.`,
      cause: t`${forcing} is forcing a new cluster, which begins with a restart of its manager.`,
      command: 'docker node ls',
      remedy: '',
    };
  const { reachable, total, needed } = quorum;
  const counts =
    reachable === 0
      ? t`No manager is at work.`
      : t`Managers in contact: ${reachable} of ${total}, and changes need ${needed}.`;
  return {
    symptom: t`The swarm has no quorum, so it accepts no changes.`,
    cause: sentences(
      missing.length === 1 && only?.outage
        ? outageText(only.node, only.outage)
        : sentences(counts, locked.length < missing.length && t`Missing: ${names}.`, lockedText(locked)),
      outdated && t`${outdated} has missed a change of the managers, and counts the old ones.`,
      figures.wasReduced && t`The quorum held until a manager was taken out of the Raft group.`,
      disconnected && outageText(disconnected, 'cable'),
      firewalled && obstacleText({ node: firewalled, outage: null, obstacle: 'firewall' }),
      ...new Set(missing.map(obstacleText)),
      severity === 'progress' && t`A manager is starting.`,
      containers === 0 ? t`No container is running in the swarm.` : keepRunning(containers),
    ),
    command: 'docker node ls',
    remedy: quorumRemedy(quorum, figures),
  };
};

function blockText({ by, from, to }: RaftBlock): string {
  return by === 'port'
    ? firewallText(to, String(MANAGER_PORT), [from])
    : t`The link from ${from} to ${to} loses all its packets.`;
}

function obstacleText({ node, obstacle, block, hasRejoined }: MissingManager): string {
  if (block) return blockText(block);
  if (hasRejoined) return t`${node} has joined as a new node, and its old entry remains.`;
  if (obstacle === 'firewall') return firewallText(node, String(MANAGER_PORT));
  if (obstacle === 'disk-full') return t`The disk of ${node} is full.`;
  return obstacle ? t`${node} has lost its Raft log, and needs a quorum to join again.` : '';
}

function repairOf({ node, outage, obstacle, block }: MissingManager): string {
  if (block) return block.by === 'port' ? openPort(block.to, '2377/tcp') : restoreQuality();
  if (obstacle === 'firewall' && !outage) return openPort(node, '2377/tcp');
  return obstacle === 'disk-full' && outage === 'error' ? t`Free space on ${node}.` : outageRemedy(node, outage);
}

function quorumRemedy(
  quorum: QuorumFigures,
  { missing, disconnected, firewalled, outdated, hasAutolock }: FindingFigures['quorum-lost'],
): string {
  if (outdated) return informedRemedy(hasAutolock);
  const command = FORCE_NEW_CLUSTER;
  const first = missing.find(canReturn);
  const repair = first && repairOf(first);
  const unlock =
    hasAutolock &&
    missing.some(({ outage }) => outage === 'power' || outage === 'daemon') &&
    t`Autolock is on: if a manager starts locked, run docker swarm unlock there.`;
  if (quorum.total === 1 && repair) return sentences(repair, unlock);
  const lacking = quorum.needed - quorum.reachable;
  const simple = missing
    .filter((manager) => canReturn(manager) && !manager.hasSeveralFaults)
    .sort((a, b) => Number(a.hasMissedChange ?? false) - Number(b.hasMissedChange ?? false));
  if (!isLostForGood(quorum, missing))
    return sentences(
      t`Bring back enough managers for a majority.`,
      disconnected && outageRemedy(disconnected, 'cable'),
      firewalled && openPort(firewalled, '2377/tcp'),
      ...(simple.length >= lacking || missing.length === 0
        ? new Set(simple.slice(0, lacking).map(repairOf))
        : [t`Some have several faults, which this list names.`]),
      unlock,
      missing.every(({ outage }) => outage === 'locked') && missing.length > 0 ? '' : lastResort(hasAutolock),
    );
  if (quorum.reachable === 0 && !first) return restoreBackup();
  return sentences(
    t`Too few managers can return for a majority.`,
    ...(hasAutolock
      ? [lastResort(hasAutolock), t`Create a new swarm, and have the other nodes leave the old one and join it.`]
      : [quorum.reachable === 0 && repair, t`Run ${command} on a manager that is left.`]),
  );
}
