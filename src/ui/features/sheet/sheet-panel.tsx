/** The side panel of a lab sheet, an imported tutorial whose code blocks run in the simulated cluster. */

import { t } from '@lingui/core/macro';
import { ChevronDown, Ellipsis } from 'lucide-react';
import { type JSX, useEffect, useRef, useState } from 'react';
import { lessonDraft } from '../../../course/sheets/lesson-draft.ts';
import { Button, CloseButton, IconButton } from '../../components/button.tsx';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { ResumedNote } from '../../player/controls/resumed-note.tsx';
import { reportSheetFailure, restartSheet } from '../../player/sheet/sheet-activity.ts';
import { type ParsedSheet, revealBlock, sheetTitle, useSheet } from '../../player/sheet/sheet-store.ts';
import { leaveActivity } from '../../state/activity/switching.ts';
import { setPanelExpanded } from '../../state/dock.ts';
import { changeSettings } from '../../state/settings.ts';
import { useReadingPosition } from './reading-position.ts';
import { openSetup, SetupDialog } from './setup-dialog.tsx';
import { Blocks } from './sheet-block.tsx';
import { BrowseContext } from './sheet-text.tsx';
import { TrialDialog } from './trial-dialog.tsx';

/** The number of elements before the sheet's first block: one row of buttons. */
const FIRST_BLOCK_INDEX = 1;

interface Props {
  onBrowse(url: string): void;
  /** Opens the Markdown of a lesson in the editor. */
  onDraft(source: string): Promise<void>;
}

export function SheetPanel(props: Props): JSX.Element | null {
  const open = useSheet((state) => state.open);
  return open && <OpenSheet {...open} {...props} />;
}

/** Scrolls to the bottom of a failed block, where its remedies are, unless the reader has scrolled elsewhere. */
function scrollToCardBottom(card: Element | null | undefined, text: Element): void {
  const [cardBox, { bottom }] = [card?.getBoundingClientRect(), text.getBoundingClientRect()];
  if (cardBox && cardBox.top < bottom && cardBox.bottom > bottom) card?.scrollIntoView({ block: 'end' });
}

function OpenSheet({ saved, sheet, onBrowse, onDraft }: Props & ParsedSheet): JSX.Element {
  const text = useRef<HTMLElement>(null);
  const [isTrying, setTrying] = useState(false);
  useReadingPosition(text);
  const scrollTarget = useSheet((state) => state.goal);
  useEffect(() => {
    if (!scrollTarget) return;
    const element =
      'part' in scrollTarget
        ? text.current?.querySelector(`[data-part="${CSS.escape(scrollTarget.part)}"]`)
        : text.current?.children[FIRST_BLOCK_INDEX + scrollTarget.block];
    revealBlock(null);
    if ('hasFailed' in scrollTarget) return scrollToCardBottom(element, text.current!);
    element?.scrollIntoView({ block: 'start' });
    // A closing menu or dialog returns the focus to its button first.
    setTimeout(() =>
      (element?.querySelector('button') ?? (element as HTMLElement | null))?.focus({ preventScroll: true }),
    );
  }, [scrollTarget]);
  const headings = sheet.blocks.flatMap((block, index) => (block.kind === 'heading' ? { ...block, index } : []));
  const contents = (): MenuSection[] => {
    const top = headings.reduce((least, { depth }) => Math.min(least, depth), Infinity);
    const items = headings.map(({ text: heading, depth, index }) => ({
      id: String(index),
      label: '\u2003'.repeat(depth - top) + heading,
      onAction: () => revealBlock({ block: index }),
    }));
    return [{ items }];
  };
  const menuItems = [
    {
      label: t`Try this sheet`,
      description: t`Plays it on a copy, and lists what does not work`,
      onAction: () => setTrying(true),
    },
    {
      label: t`Hosts and files…`,
      description: t`Change the hosts, or supply the sheet's folder`,
      onAction: () => openSetup(),
    },
    {
      label: t`Start over`,
      description: t`This cluster stays in My work`,
      onAction: () => void restartSheet(saved).catch(reportSheetFailure),
    },
    { label: t`Presentation mode`, onAction: () => changeSettings({ presentationMode: true }) },
    {
      label: t`Make it a lesson`,
      description: t`Starts a draft to which you can add goals`,
      onAction: () => void onDraft(lessonDraft(sheet, saved.document)),
    },
  ];
  const host = saved.address && new URL(saved.address).host;
  return (
    <section aria-label={t`Lab sheet`} className="flex min-h-0 flex-1 flex-col">
      <header className="flex flex-none items-center pt-1.5 pb-1 pr-2 pl-4 phone:py-0">
        <div className="min-w-0 flex-1 text-small">
          <h2 className="truncate font-semibold">{sheetTitle(sheet)}</h2>
          {host && <p className="truncate text-small text-t2">{t`From ${host}`}</p>}
        </div>
        {headings.length > 1 && <Menu variant="quiet" size="small" sections={contents}>{t`Contents`}</Menu>}
        <Menu variant="quiet" icon={Ellipsis} aria-label={t`Sheet options`} sections={[{ items: menuItems }]} />
        <IconButton
          icon={ChevronDown}
          aria-label={t`Collapse the panel`}
          onClick={() => setPanelExpanded(false)}
          className="desktop:hidden"
        />
        <CloseButton aria-label={t`Leave the sheet`} onClick={() => void leaveActivity()} />
      </header>
      <ResumedNote />
      <article
        ref={text}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
        tabIndex={0}
        className="relative min-h-0 flex-1 space-y-2.5 overflow-y-auto px-4 pt-2 pb-6 text-prominent leading-snug wrap-anywhere select-text"
      >
        <div className="flex flex-wrap gap-1.5">
          <Button size="small" onClick={() => setTrying(true)}>{t`Try this sheet`}</Button>
          <Button size="small" onClick={() => openSetup()}>{t`Hosts and files…`}</Button>
        </div>
        <BrowseContext value={onBrowse}>
          <Blocks blocks={sheet.blocks} />
        </BrowseContext>
      </article>
      <SetupDialog saved={saved} setup={sheet.setup} />
      {isTrying && <TrialDialog document={saved.document} sheet={sheet} onClose={() => setTrying(false)} />}
    </section>
  );
}
