/** Undo and Redo. They keep their places whatever they say, and name their action where there is room. */
import { t } from '@lingui/core/macro';
import { Redo2, Undo2 } from 'lucide-react';
import type { JSX } from 'react';
import { actionName } from '../../actions/action-name.ts';
import { reverse, useReversible } from '../../actions/undo.ts';
import { Button } from '../../components/button.tsx';

const IDLE = 'aria-disabled:cursor-default aria-disabled:opacity-45 aria-disabled:hover:bg-transparent!';

/** A phone has room for one button, and only once it is of use. Its Redo is in the More menu. */
export default function UndoButtons({ isPhone }: { isPhone: boolean }): JSX.Element | null {
  const [undo, redo] = [useReversible('undo'), useReversible('redo')];
  const undoText = (isBrief: boolean): string => {
    const name = undo && actionName(undo, isBrief);
    return name ? t`Undo: ${name}` : t({ message: 'Undo', context: 'move' });
  };
  if (isPhone && !undo && !redo) return null;
  const name = redo && actionName(redo);
  return (
    <>
      <Button
        variant="quiet"
        icon={Undo2}
        aria-label={undoText(false)}
        aria-disabled={!undo}
        tooltip={undo ? undoText(false) : t`Nothing to undo`}
        shortcut="Ctrl+Z"
        onClick={() => void reverse('undo')}
        className={`min-w-8 shrink! px-2! text-small! ${IDLE}`}
      >
        {isPhone ? undefined : <span className="truncate @max-[110px]:hidden">{undoText(true)}</span>}
      </Button>
      {!isPhone && (
        <Button
          variant="quiet"
          icon={Redo2}
          aria-label={name ? t`Redo: ${name}` : t`Redo`}
          aria-disabled={!redo}
          shortcut="Ctrl+Shift+Z"
          onClick={() => void reverse('redo')}
          className={IDLE}
        />
      )}
    </>
  );
}
