/** Shares a lesson with the class: its QR code fills the window, beside the link. */
import { t } from '@lingui/core/macro';
import { type JSX, useId, useMemo } from 'react';
import { MAX_LINK_LENGTH } from '../../actions/share-link.ts';
import { CloseButton } from '../../components/button.tsx';
import { Modal } from '../../components/dialog.tsx';
import { LinkLine } from '../../components/link-line.tsx';
import { qrAddress } from '../../components/qr-code.ts';
import { DenseCodeNote } from '../../components/qr-figure.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { isLocal, isTooLongForChat, LinkNotes } from '../controls/link-notes.tsx';
import { ClassSiteField, useClassSite } from './class-site.tsx';
import type { ExitProps } from './exit-props.ts';
import { lessonAddress } from './lesson-address.ts';
import { SavePage } from './web-page-dialog.tsx';

export function ClassDialog({ lesson: { title }, file, onClose }: ExitProps): JSX.Element {
  const titleId = useId();
  const site = useClassSite();
  const address = useMemo(() => lessonAddress(file, site), [file, site]);
  const code = useMemo(() => qrAddress(address), [address]);
  const hasLink = address.length <= MAX_LINK_LENGTH;
  const size = code ? 'h-dvh max-h-none w-screen max-w-none' : 'm-auto w-[560px] max-w-[calc(100vw-24px)] rounded-area';
  return (
    <Modal aria-labelledby={titleId} onClose={onClose} className={`${size} overflow-auto bg-card p-0 text-t1`}>
      <div className={code ? 'flex min-h-full portrait:flex-col landscape:h-full' : undefined}>
        {code && (
          <img
            alt={t`QR code of the link`}
            src={code}
            className="min-w-0 bg-[#fff] object-contain portrait:w-full landscape:h-full landscape:flex-1"
          />
        )}
        <div className={`overflow-y-auto p-6 phone:p-4 ${code ? 'landscape:w-[clamp(300px,32vw,520px)]' : ''}`}>
          <div className="mb-3 flex items-start justify-between gap-4">
            <h2 id={titleId} className="text-title font-bold wrap-anywhere">{t`Share ${title}`}</h2>
            <CloseButton aria-label={t`Close`} tooltip={false} onClick={onClose} className="-mt-1 -mr-1" />
          </div>
          {hasLink ? (
            <>
              <p className="mb-3 text-t2">{t`The link contains the lesson; nothing is uploaded.`}</p>
              <LinkLine key={address} address={address} label={t`Link to this lesson`}>
                {!code && (
                  <p className={`${dangerNote} mt-2`}>
                    {t`The link is too long for a QR code. Share the link or the file instead.`}
                  </p>
                )}
                <DenseCodeNote address={address} className={`${dangerNote} mt-2`} />
                <LinkNotes address={address} />
              </LinkLine>
              <ClassSiteField />
            </>
          ) : (
            <p className={`${dangerNote} mb-3`}>
              {t`The link would be too long for chat, email or a QR code. Hand out the file instead.`}
            </p>
          )}
          <div className="border-t border-line pt-3">
            <SavePage title={title} file={file} isUrged={isLocal(address) || isTooLongForChat(address)} />
          </div>
        </div>
      </div>
    </Modal>
  );
}
