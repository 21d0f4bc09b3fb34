import { plural, t } from '@lingui/core/macro';
import { degradedText, restoreQuality } from '../../words/findings/network-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';

export const words: Words<'link-degraded'> = ({ figures }) => {
  const {
    link: [from, to],
    pairs,
  } = figures;
  return {
    symptom: degradedText(figures),
    cause: sentences(
      pairs > 1 && plural(pairs - 1, { one: 'One more link is degraded.', other: '# more links are degraded.' }),
      figures.isOneWay ? t`A connection needs both directions.` : t`All traffic between these hosts uses it.`,
    ),
    command: `ping -c 10 ${to}`,
    host: from,
    remedy: figures.isClogged ? t`Restore the links.` : restoreQuality(),
  };
};
