/**
 * Builds the sentence on what the simulated visitors noticed of a change that has ended. The Clients panel has the
 * running totals, and `surprises/` reports current failures.
 */
import { t } from '@lingui/core/macro';
import type { Noticed } from '../../protocol/story.ts';
import { itemNoun, visitSubject } from '../words/visits.ts';
import { duration } from '../words/wording.ts';

/** Returns an empty string until the verdict is settled. */
export function visitorImpactText(noticed: Noticed | undefined): string {
  switch (noticed?.is) {
    case 'nothing':
      return t`Visitors saw no errors.`;
    case 'works-again':
      return t`Visits work again.`;
    case 'intact':
      return t`Visits work again, and the visitors’ data is all there.`;
    case 'caught-up':
      return t`The count that visitors see has caught up.`;
    case 'came-back':
      return t`The visitors’ missing data is back.`;
    case 'lost': {
      const items = itemNoun(noticed.items);
      return t`Some ${items} were lost.`;
    }
    case 'failed': {
      // A count for the story alone would differ from the page's count of requests.
      const time = duration(Math.max(1, noticed.seconds));
      if (!noticed.visit) return t`Some visits failed for ${time}, but now they work.`;
      const visit = visitSubject(noticed.visit);
      return noticed.count === 1 ? t`${visit} failed briefly.` : t`${visit} had failures for ${time}.`;
    }
    default:
      return '';
  }
}
