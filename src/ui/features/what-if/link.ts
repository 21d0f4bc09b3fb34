/** Makes the link that opens the question again. */

import { t } from '@lingui/core/macro';
import { MANAGERS_TABLE, TABLE_ID } from '../../../protocol/what-if.ts';
import { MAX_LINK_LENGTH, shareCurrentState } from '../../actions/share-link.ts';
import { useInquiry } from '../../state/what-if.ts';

/** Returns null unless the question is a ready one, which needs nothing of the user's cluster. */
export function linkToReadyQuestion(): string | null {
  const { subject, setting, isPrice, target, failure, dots } = useInquiry.getState().inquiry;
  const id = setting === MANAGERS_TABLE ? TABLE_ID : subject?.is === 'ready' && !setting && subject.id;
  return id && !isPrice && !target && !failure && !dots
    ? `${location.href.replace(/[?#].*$/s, '')}?what-if=${id}`
    : null;
}

export async function linkToQuestion(included: string[]): Promise<string> {
  const { address } = await shareCurrentState(included);
  if (address.length > MAX_LINK_LENGTH) throw new Error(t`This cluster's history is too long for a link.`);
  return address;
}
