/** Renders the prose of a lab sheet: a lesson's inline markup, plus links into the cluster and inline commands. */
import { t } from '@lingui/core/macro';
import { Play } from 'lucide-react';
import { createContext, type JSX, useContext, useState } from 'react';
import { filledText } from '../../../course/sheets/fill-in.ts';
import type { SheetInline, SheetPart, SheetText } from '../../../course/sheets/sheet.ts';
import { inlineCode } from '../../components/surfaces.ts';
import { sheetPageAt } from '../../player/sheet/linked-pages.ts';
import { useSheet } from '../../player/sheet/sheet-store.ts';
import { LessonText } from '../../player/text/lesson-text.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { JumpLink } from './jump-link.tsx';
import { PartCard } from './part-card.tsx';
import { piecesOf, type ValuePiece, valuesIn } from './pieces.ts';
import { runPart } from './run-part.ts';
import { ValueForm } from './value-form.tsx';

/** Provides the function that opens a URL in the Browser tab. Features cannot import each other. */
export const BrowseContext = createContext<((url: string) => void) | null>(null);

export function Prose({ text }: { text: SheetText }): JSX.Element[] {
  return [...text.entries()].map(([index, inline]) => {
    if (inline.kind === 'page') return <PageLink key={index} link={inline} />;
    if (inline.kind === 'command') return <InlineCommand key={index} part={inline.part} />;
    if (inline.kind === 'jump') return <JumpLink key={index} {...inline} />;
    const saved = useSheet.getState().open?.saved;
    const ownPage = inline.kind === 'link' && saved ? sheetPageAt(inline.url, saved) : null;
    if (ownPage) return <JumpLink key={index} text={inline.text} href={ownPage} page={0} />;
    // Bold text bypasses `LessonText`, which would link it to a cluster object that happens to have that name.
    if (inline.kind === 'strong') return <strong key={index}>{inline.text}</strong>;
    return <LessonText key={index} text={[inline]} />;
  });
}

/** A command within a sentence. Once run, it becomes a full card, so that its host and text can be corrected. */
function InlineCommand({ part }: { part: SheetPart }): JSX.Element {
  const [wasRun, setWasRun] = useState(false);
  const { host, text: command } = part;
  if (wasRun)
    return (
      <div className="my-1.5">
        <PartCard part={part} />
      </div>
    );
  const label = t`Run on ${host}: ${command}`;
  const run = (): void => {
    setWasRun(true);
    if (part.kind === 'command') void runPart(part);
  };
  return (
    <button
      type="button"
      translate="no"
      data-part={part.id}
      aria-label={label}
      data-hint={label}
      onClick={run}
      className={`${inlineCode} min-h-6 px-1 text-left hover:bg-accent-soft`}
    >
      {command} <Play size={11} aria-hidden="true" className="inline text-accent" fill="currentColor" />
    </button>
  );
}

function PageLink({ link: { text, url, host } }: { link: Extract<SheetInline, { kind: 'page' }> }): JSX.Element {
  const browse = useContext(BrowseContext);
  const [missing, setMissing] = useState<ValuePiece>();
  const open = (): void => {
    const pieces = piecesOf(url, host, useCluster.getState().snapshot);
    const address = filledText(pieces);
    setMissing(valuesIn(pieces).find(({ value }) => value === null));
    if (address !== null) browse?.(address);
  };
  return (
    <>
      <button
        type="button"
        data-hint={t`Opens in the Browser tab`}
        onClick={open}
        className="min-h-6 text-left text-accent underline"
      >
        {text}
      </button>
      {missing && <ValueForm key={missing.key} piece={missing} onClose={() => setMissing(undefined)} onSet={open} />}
    </>
  );
}
