/** The words for findings about the managers as a whole. */

import { plural, t } from '@lingui/core/macro';
import {
  canReturn,
  type FindingFigures,
  isLostForGood,
  type MissingManager,
  type QuorumFigures,
} from '../../../protocol/finding.ts';
import type { RaftBlock } from '../../../protocol/reachability.ts';
import { MANAGER_PORT } from '../../../protocol/swarm-ports.ts';
import { listOf } from '../wording.ts';
import { firewallText, openPort, restoreQuality } from './network-words.ts';
import { lockedText, outageRemedy, outageText } from './outage-text.ts';
import { type FindingWords, sentences, type WordsTable } from './words.ts';

const FORCE_NEW_CLUSTER = 'docker swarm init --force-new-cluster';

export const clusterWords: WordsTable<
  'swarm-unreadable' | 'quorum-lost' | 'no-manager' | 'several-swarms' | 'no-leader'
> = {
  'swarm-unreadable': ({ figures }) => ({
    ...unreadableText(figures),
    command: 'docker node ls',
    remedy: t`Check the manager and the connection to it. The picture resumes by itself.`,
  }),
  'quorum-lost': ({ figures, severity }) => {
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
  },
  'no-manager': ({ figures: { last } }) => ({
    symptom: t`The workers have no manager.`,
    cause: sentences(
      last && outageText(last.node, last.outage),
      t`Running containers go on, but nothing is changed or replaced.`,
    ),
    command: 'docker info',
    ...(last && { host: last.node }),
    remedy: restoreBackup(),
  }),
  'several-swarms': ({ figures }) => {
    const { shown, forced } = figures;
    const leaders = listOf(figures.leaders);
    return {
      symptom: figures.isLeaderless
        ? t`${leaders} are managers of separate swarms.`
        : t`${leaders} lead separate swarms.`,
      cause: sentences(
        forced
          ? t`A new cluster was forced on ${forced}, but the other managers have a quorum too. Both sides accept changes.`
          : t`Each docker swarm init creates a new swarm.`,
        shown && t`The page shows only the swarm of ${shown}.`,
      ),
      command: 'docker node ls',
      host: figures.leaders.at(-1) ?? '',
      remedy: sentences(
        t`Keep one swarm. On the other's nodes, run docker swarm leave --force, and then the command that docker swarm join-token prints.`,
        forced &&
          t`If the two sides meet before that, the swarm of ${forced} can take over, and then the other's changes are lost.`,
      ),
    };
  },
  'no-leader': ({ figures: { containers, staleLeader: leader, elected, isAfterRepair, outdated }, severity }, cause) =>
    elected
      ? takeoverWords(elected)
      : outdated
        ? strangerWords(outdated)
        : {
            symptom: leader
              ? t`${leader} still acts as leader, but cannot commit anything.`
              : isAfterRepair
                ? t`The managers have not elected a leader since the last repair.`
                : t`The swarm has no leader.`,
            cause: sentences(
              severity === 'problem'
                ? t`Enough managers are running, but their elections fail.`
                : leader
                  ? t`Unless it reaches a majority again, the other managers will elect a new one.`
                  : isAfterRepair
                    ? t`The swarm accepts no changes until they do.`
                    : t`It accepts no changes until the managers elect one.`,
              keepRunning(containers),
            ),
            command: 'docker node ls',
            remedy:
              cause?.code === 'disk-slow'
                ? ''
                : sentences(
                    t`An election usually takes less than half a minute. If it takes longer, check that the managers reach each other on port 2377.`,
                    severity === 'problem' && t`After a long outage, TCP can take two minutes to retry a connection.`,
                  ),
          },
};

const takeoverWords = (node: string): FindingWords => ({
  symptom: t`${node} has won the election, and is taking over.`,
  cause: t`It accepts changes once a majority has stored its first Raft entry.`,
  command: 'docker node ls',
  remedy: '',
});

function lastResort(hasAutolock = false): string {
  const command = FORCE_NEW_CLUSTER;
  return hasAutolock
    ? t`With autolock on, ${command} fails.`
    : t`If they are gone for good, run ${command} on a manager that is left.`;
}

const informedRemedy = (hasAutolock = false): string =>
  sentences(t`Bring back a manager that knows of the change.`, lastResort(hasAutolock));

function strangerWords({ node, unknown }: NonNullable<FindingFigures['no-leader']['outdated']>): FindingWords {
  const others = listOf(unknown);
  return {
    symptom: t`The swarm has no leader.`,
    cause: t`${node} has missed a change of the managers, and does not know ${others}. Without its vote, no candidate has a majority.`,
    command: 'docker node ls',
    remedy: informedRemedy(),
  };
}

const restoreBackup = (): string =>
  t`Restore a backup of a manager's /var/lib/docker/swarm while its daemon is stopped, and start that again. Without one, create a new swarm, and have the workers leave the old one and join it.`;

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

function keepRunning(containers: number | null): string {
  return containers
    ? plural(containers, { one: '# container keeps running.', other: '# containers keep running.' })
    : '';
}

function unreadableText({ cause, reason, manager, wasRead }: FindingFigures['swarm-unreadable']): {
  symptom: string;
  cause: string;
} {
  switch (cause) {
    case 'stalled':
      return {
        symptom: t`The swarm does not respond.`,
        cause: sentences(
          t`The daemon at ${manager} answers, but requests about the swarm hang.`,
          t`The managers may be electing a leader, or may have lost their quorum.`,
        ),
      };
    case 'unreachable':
      return {
        symptom: t`No response from ${manager}.`,
        cause: sentences(wasRead && t`The swarm itself may still be running.`, reason),
      };
    case 'refused':
      return { symptom: t`The swarm cannot be read from ${manager}.`, cause: reason };
  }
}
