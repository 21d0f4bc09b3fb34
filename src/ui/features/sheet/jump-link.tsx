/** A link in a lab sheet to a heading or another page. If the page cannot be fetched, it asks for its file. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { FileButton } from '../../components/file-button.tsx';
import { readFiles } from '../../components/read-files.ts';
import { useAttempt } from '../../components/use-attempt.ts';
import { PageNotIncludedError, pageLocationsOf, resolveLink } from '../../player/sheet/linked-pages.ts';
import { useSheet } from '../../player/sheet/sheet-store.ts';
import { followLink } from './follow-link.ts';

const scrollIntoView = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });

export function JumpLink({ text, href, page }: { text: string; href: string; page: number }): JSX.Element {
  const { isBusy, failure, attempt } = useAttempt();
  const target = (): URL => resolveLink(href, pageLocationsOf(useSheet.getState().open!.saved)[page]!);
  const choose = (chosen: ChosenFile[]): void =>
    attempt(async () => {
      const { files, skipped } = await readFiles(chosen);
      const [source] = Object.values(files);
      const left = skipped.join('; ');
      if (source === undefined) throw new PageNotIncludedError(t`Left out: ${left}`);
      await followLink(target(), page, source);
    });
  return (
    <>
      <a
        href={href.startsWith('#') ? href : '#'}
        aria-busy={isBusy}
        className="text-accent underline"
        onClick={(event) => {
          event.preventDefault();
          attempt(async () => followLink(target(), page));
        }}
      >
        {text}
      </a>
      {isBusy && <span role="status" className="ml-1.5 text-small text-t2">{t`Loading…`}</span>}
      {failure && (
        <span ref={scrollIntoView} className="my-1 flex flex-wrap items-center gap-1.5 text-small">
          <span role="alert" className="text-danger">
            {failure}
          </span>
          <FileButton size="small" takes="file" onChoose={choose}>{t`Choose its file`}</FileButton>
        </span>
      )}
    </>
  );
}
