/** The user-facing text for the finding that the network is partitioned. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { outageText } from '../../words/findings/outage-text.ts';
import type { FindingText, FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'partition'> = ({ figures }) => {
  const { link, pairs, disconnected } = figures;
  return {
    ...cutText(figures),
    command: pairs === 0 ? 'ip link show eth0' : `ping -c 1 ${link[1]}`,
    host: link[0],
    remedy: disconnected ? { is: 'reconnect', node: disconnected } : { is: 'restore-links' },
  };
};

function cutText({ cutOff, link, pairs, disconnected, isOneWay }: FindingFigures['partition']): FindingText {
  const [[from, to], node] = [link, shortList(cutOff)];
  if (disconnected)
    return { symptom: outageText(disconnected, 'cable'), cause: t`That stops no container, but nothing reaches it.` };
  if (node)
    return {
      symptom: outageText(node, 'partition'),
      cause: t`That stops no host, but no majority of the managers can be reached from there.`,
    };
  if (pairs === 1 && isOneWay)
    return {
      symptom: t`The link from ${from} to ${to} is cut.`,
      cause: t`Only that direction is cut, but a connection needs both.`,
    };
  return {
    symptom: plural(pairs, {
      one: `The link between ${from} and ${to} is cut.`,
      other: `# links are cut, such as the one between ${from} and ${to}.`,
    }),
    cause: t`A cut link stops no host, but the two sides cannot reach each other.`,
  };
}
