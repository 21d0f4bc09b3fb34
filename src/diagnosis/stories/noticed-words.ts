/** One short sentence about the visitors. */
import { plural, t } from '@lingui/core/macro';
import type { Noticed, NoticedVisit } from '../../protocol/story.ts';
import { itemCount, visitName } from '../words/visits.ts';
import { duration } from '../words/wording.ts';

export function noticedText(noticed: Noticed): string {
  switch (noticed.is) {
    case 'nothing-yet':
      return t`Visitors have noticed nothing yet.`;
    case 'nothing':
      return t`Visitors saw no errors.`;
    case 'slow':
      return t`Some visitors have to wait.`;
    case 'works-again':
      return t`Visits work again.`;
    case 'intact':
      return t`Visits work again, and the visitors’ data is all there.`;
    case 'caught-up':
      return t`The count that visitors see has caught up.`;
    case 'came-back':
      return t`The visitors’ missing data is back.`;
    case 'failing': {
      if (!noticed.visit)
        return noticed.isTotal ? t`Visitors cannot use the application.` : t`Some visits work, and some fail.`;
      const visit = subjectOf(noticed.visit);
      return noticed.isTotal ? t`${visit} fails.` : t`${visit} sometimes fails.`;
    }
    case 'failed': {
      // A count for the story alone would differ from the page's count of requests.
      const time = duration(noticed.seconds);
      if (!noticed.visit) return t`Some visits failed for ${time}, but now they work.`;
      const visit = subjectOf(noticed.visit);
      return noticed.count === 1 ? t`${visit} failed briefly.` : t`${visit} had failures for ${time}.`;
    }
    default:
      return shortfallText(noticed);
  }
}

const subjectOf = ({ name, isPlain }: NoticedVisit): string => (isPlain ? t`Visiting ${name}` : visitName(name));

function shortfallText({ is, count, items: noun }: Extract<Noticed, { items: string }>): string {
  const items = itemCount(count, noun);
  switch (is) {
    case 'uncounted':
      return plural(count, { one: `${items} is not yet counted.`, other: `${items} are not yet counted.` });
    case 'missing':
      return plural(count, { one: `${items} is missing.`, other: `${items} are missing.` });
    case 'lost':
      return plural(count, { one: `${items} was lost.`, other: `${items} were lost.` });
    case 'lost-in-all':
      return plural(count, { one: `So far, ${items} has been lost.`, other: `So far, ${items} have been lost.` });
    case 'still-lost':
      return plural(count, {
        one: `${items} from earlier is still lost.`,
        other: `${items} from earlier are still lost.`,
      });
  }
}
