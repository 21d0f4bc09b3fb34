/** Undo and Redo. Their tooltips and accessible names say what they apply to, so their widths never change. */
import { t } from '@lingui/core/macro';
import { Redo2, Undo2 } from 'lucide-react';
import type { JSX } from 'react';
import { actionName } from '../../actions/action-name.ts';
import { reverse, useReversible } from '../../actions/undo.ts';
import { Button } from '../../components/button.tsx';

const IDLE = 'aria-disabled:hover:bg-transparent!';

export function UndoButton(): JSX.Element {
  const undo = useReversible('undo');
  const name = undo && actionName(undo);
  const word = t({ message: 'Undo', context: 'move' });
  return (
    <Button
      variant="quiet"
      icon={Undo2}
      aria-label={name ? t`Undo: ${name}` : word}
      aria-disabled={!undo}
      tooltip={name ? t`Undo: ${name}` : t`Nothing to undo`}
      shortcut="Ctrl+Z"
      onClick={() => void reverse('undo')}
      className={`px-2! ${IDLE}`}
    >
      <span className="@max-[860px]/time:hidden">{word}</span>
    </Button>
  );
}

export function RedoButton(): JSX.Element {
  const redo = useReversible('redo');
  const name = redo && actionName(redo);
  return (
    <Button
      variant="quiet"
      icon={Redo2}
      aria-label={name ? t`Redo: ${name}` : t`Redo`}
      aria-disabled={!redo}
      shortcut="Ctrl+Shift+Z"
      onClick={() => void reverse('redo')}
      className={IDLE}
    />
  );
}
