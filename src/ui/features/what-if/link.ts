/** Makes the link that opens the question again. */

import { t } from '@lingui/core/macro';
import { MANAGERS_TABLE, TABLE_ID } from '../../../protocol/what-if.ts';
import { MAX_LINK_LENGTH, shareCurrentState } from '../../actions/share-link.ts';
import { useInquiry } from '../../state/what-if.ts';

/** A ready question needs nothing of the user's cluster. Any other link goes through the masking of shared work. */
export async function linkToQuestion(): Promise<string> {
  const { subject, setting, isPrice, target, failure, dots } = useInquiry.getState().inquiry;
  const id = setting === MANAGERS_TABLE ? TABLE_ID : subject?.is === 'ready' && !setting && subject.id;
  if (id && !isPrice && !target && !failure && !dots) return `${location.href.replace(/[?#].*$/s, '')}?what-if=${id}`;
  const { address } = await shareCurrentState();
  if (address.length > MAX_LINK_LENGTH) throw new Error(t`This cluster's history is too long for a link.`);
  return address;
}
