/** Says why students may be unable to open a link. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { i18n } from '#i18n';
import { isLoopback } from '../../actions/file-address.ts';
import { dangerNote } from '../../components/surfaces.ts';

/** The shortest limit among the common chat programs is Discord's. */
const MAX_CHAT_LENGTH = 2000;

/** Returns true if the address works only on this computer. */
export function isLocal(address: string): boolean {
  const { protocol, hostname } = new URL(address);
  return protocol === 'file:' || isLoopback(hostname) || hostname === '0.0.0.0';
}

export const isTooLongForChat = (address: string): boolean => address.length > MAX_CHAT_LENGTH;

export function LinkNotes({ address }: { address: string }): JSX.Element {
  const limit = MAX_CHAT_LENGTH.toLocaleString(i18n.locale);
  return (
    <>
      {isLocal(address) && (
        <p className={`${dangerNote} mt-2`}>
          {t`It leads to this computer, so students cannot open it. Share from a hosted Swarmscope, or hand out the file.`}
        </p>
      )}
      {isTooLongForChat(address) && (
        <p className={`${dangerNote} mt-2`}>
          {t`Some chat programs cut a link after ${limit} characters. Put it on your course's page, or hand out the file.`}
        </p>
      )}
    </>
  );
}
