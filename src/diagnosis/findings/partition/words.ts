import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { outageRemedy, outageText } from '../../words/findings/outage-text.ts';
import { type FindingWords, sentences, type Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'partition'> = ({ figures }) => {
  const {
    link: [from, to],
    pairs,
    disconnected,
    unreachable = [],
  } = figures;
  const { symptom, cause } = cutText(figures);
  const managers = listOf(unreachable);
  return {
    symptom,
    cause: sentences(
      cause,
      managers &&
        plural(unreachable.length, {
          one: `The manager ${managers} is marked Unreachable.`,
          other: `The managers ${managers} are marked Unreachable.`,
        }),
    ),
    command: pairs === 0 ? 'ip link show eth0' : `ping -c 1 ${to}`,
    host: from,
    remedy: disconnected ? outageRemedy(disconnected, 'cable') : t`Restore the links.`,
  };
};

function cutText({
  cutOff,
  link: [from, to],
  pairs,
  disconnected,
  unrelated = 0,
  isOneWay,
}: FindingFigures['partition']): Pick<FindingWords, 'symptom' | 'cause'> {
  const apart = t`A cut link stops no host, but the two sides cannot reach each other.`;
  if (disconnected)
    return {
      symptom: outageText(disconnected, 'cable'),
      cause: pairs === 0 ? t`Its containers keep running, but no client reaches them.` : apart,
    };
  const node = listOf(cutOff);
  if (node)
    return {
      symptom: t`A partition has cut off ${node}.`,
      cause: sentences(
        plural(cutOff.length, {
          one: `A cut link stops no host, but ${node} reaches no manager that is part of a majority.`,
          other: `A cut link stops no host, but ${node} reach no manager that is part of a majority.`,
        }),
        unrelated > 0 && plural(unrelated, { one: 'One other link is cut too.', other: '# other links are cut too.' }),
      ),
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
    cause: apart,
  };
}
