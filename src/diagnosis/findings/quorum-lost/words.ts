/** The user-facing text for the finding that the managers have lost their quorum. rule.ts supplies `figures`. */
import { t } from '@lingui/core/macro';
import { canReturn, type FindingFigures, isLostForGood, type MissingManager } from '../../../protocol/finding.ts';
import type { RaftBlock } from '../../../protocol/reachability.ts';
import { MANAGER_PORT } from '../../../protocol/swarm-ports.ts';
import {
  containersKeepRunningText,
  forceNewClusterAdvice,
  restoreBackupAdvice,
  threeManagersAdvice,
} from '../../words/findings/cluster-words.ts';
import { firewallText, undoTcAdvice } from '../../words/findings/network-words.ts';
import { lockedText, outageRemedy, outageText } from '../../words/findings/outage-text.ts';
import type { Remedy, Repair } from '../../words/findings/remedy.ts';
import { type FindingTextBuilder, sentences } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'quorum-lost'> = ({ figures, severity }) => {
  const { quorum, missing, disconnected, firewalled, forcing } = figures;
  const names = shortList([...new Set(missing.map(({ node }) => node))]);
  return {
    symptom: quorum ? t`The swarm has no quorum, so it accepts no changes.` : t`The leader has lost its quorum.`,
    cause: !quorum && names ? t`Last reported unreachable: ${names}.` : lossText(figures),
    details: sentences(
      names && !forcing && quorum && t`Missing: ${names}.`,
      disconnected && outageText(disconnected, 'cable'),
      firewalled && firewallText(firewalled, String(MANAGER_PORT)),
      ...new Set(missing.map(obstacleText)),
      severity === 'progress' && t`A manager is starting.`,
      figures.containers !== 0 && containersKeepRunningText(),
    ),
    remedy: !forcing && recovery(figures),
    prevention: () => ({
      remedy:
        quorum && quorum.total >= 3
          ? t`Bring back or replace the managers that were already missing, so that a majority is left when one more fails.`
          : threeManagersAdvice(),
      setting: null,
    }),
  };
};

function lossText({ quorum, missing, forcing, outdated }: FindingFigures['quorum-lost']): string {
  if (!quorum) return t`A manager reports that too few managers are in contact.`;
  if (forcing) return t`${forcing} is forcing a new cluster, which begins with a restart of its manager.`;
  if (outdated) return t`${outdated} has missed a change of the managers, and counts the old ones.`;
  if (missing.length === 1 && missing[0]?.outage) return outageText(missing[0].node, missing[0].outage);
  const { reachable, total, needed } = quorum;
  const locked = missing.filter(({ outage }) => outage === 'locked').map(({ node }) => node);
  if (locked.length > 0) return lockedText(locked);
  return reachable === 0
    ? t`No manager is at work.`
    : t`Managers in contact: ${reachable} of ${total}, and changes need ${needed}.`;
}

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

const openPort = (node: string): Repair => ({ is: 'open-port', node, port: `${MANAGER_PORT}/tcp` });

function repairOf({ node, outage, obstacle, block }: MissingManager): Remedy {
  if (block) return block.by === 'port' ? openPort(block.to) : [{ is: 'restore-links' }, undoTcAdvice()];
  if (obstacle === 'firewall' && !outage) return openPort(node);
  return obstacle === 'disk-full' && outage === 'error' ? { is: 'free-disk', node } : outageRemedy(node, outage);
}

/** Advises to repair enough managers for a majority, or, if too few can return, to force a new cluster or restore. */
function recovery(figures: FindingFigures['quorum-lost']): Remedy {
  const { quorum, missing, disconnected, firewalled, outdated, hasAutolock } = figures;
  if (!quorum) return [t`Bring back enough managers for a majority.`, forceNewClusterAdvice()];
  if (outdated) return [t`Bring back a manager that knows of the change.`, forceNewClusterAdvice(hasAutolock)];
  const repairable = missing.find(canReturn);
  const repair = repairable && repairOf(repairable);
  const unlock = hasAutolock && t`Autolock is on: if a manager starts locked, run \`docker swarm unlock\` there.`;
  if (quorum.total === 1 && repair) return [repair, unlock];
  const lacking = quorum.needed - quorum.reachable;
  const easiestToRepair = missing
    .filter((manager) => canReturn(manager) && !manager.hasSeveralFaults)
    .sort((a, b) => Number(a.hasMissedChange ?? false) - Number(b.hasMissedChange ?? false));
  if (!isLostForGood(quorum, missing))
    return [
      t`Bring back enough managers for a majority.`,
      disconnected && { is: 'reconnect', node: disconnected },
      firewalled && openPort(firewalled),
      easiestToRepair.length >= lacking || missing.length === 0
        ? easiestToRepair.slice(0, lacking).map(repairOf)
        : t`Some have several faults, which this list names.`,
      missing.some(({ outage }) => outage !== 'locked') && [unlock, forceNewClusterAdvice(hasAutolock)],
    ];
  if (quorum.reachable === 0 && !repairable) return restoreBackupAdvice();
  return [
    t`Too few managers can return for a majority.`,
    hasAutolock
      ? [
          forceNewClusterAdvice(hasAutolock),
          t`Create a new swarm, and have the other nodes leave the old one and join it.`,
        ]
      : [quorum.reachable === 0 && repair, { is: 'force-new-cluster' }],
  ];
}
