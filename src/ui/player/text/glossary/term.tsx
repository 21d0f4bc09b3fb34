/** A term in a lesson's text. Activating it shows the definition. */

import { t } from '@lingui/core/macro';
import { type KeyboardEvent, type ReactNode, useState } from 'react';
import { glossary, isTermId } from '../../../../course/glossary/glossary.ts';
import { AnchoredPopover } from '../../../components/popover.tsx';
import { openDialog } from '../../../state/dialog.ts';
import { useHelpLimits } from '../../../state/findings.ts';

export function Term({ id, children }: { id: string; children?: ReactNode }) {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const isGraded = useHelpLimits((state) => state.isGraded);
  if (!isTermId(id)) return children;
  const { name, definition } = glossary[id];
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    // Space would otherwise also pause the simulation.
    event.stopPropagation();
    event.preventDefault();
    setAnchor(event.currentTarget);
  };
  const openGlossary = (): void => {
    setAnchor(null);
    openDialog('glossary');
  };
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a button element cannot break across lines with its sentence. */}
      <span
        role="button"
        tabIndex={0}
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        onClick={(event) => setAnchor(event.currentTarget)}
        onKeyDown={onKeyDown}
        className="cursor-help underline decoration-accent decoration-dotted decoration-2 underline-offset-[3px] hover:text-accent aria-expanded:text-accent"
      >
        {children ?? name}
      </span>
      {anchor && (
        <AnchoredPopover anchor={anchor} title={name} onClose={() => setAnchor(null)}>
          <div className="w-72 max-w-full text-prominent">
            <p className="font-[650]">{name}</p>
            <p className="mt-1">{definition}</p>
            {!isGraded && (
              <button
                type="button"
                onClick={openGlossary}
                className="mt-1 min-h-6 text-body text-accent underline phone:min-h-11"
              >
                {t`Open the glossary`}
              </button>
            )}
          </div>
        </AnchoredPopover>
      )}
    </>
  );
}
