/** Undo and Redo. Their tooltips and accessible names say what they apply to, so their widths never change. */
import { t } from '@lingui/core/macro';
import { Redo2, Undo2 } from 'lucide-react';
import type { JSX } from 'react';
import { actionName } from '../../actions/action-name.ts';
import { undoOrRedo, useUndoTarget } from '../../actions/undo.ts';
import { Button, IconButton } from '../../components/button.tsx';

const DISABLED_CLASS = 'aria-disabled:hover:bg-transparent!';

export function UndoButton(): JSX.Element {
  const undo = useUndoTarget('undo');
  const name = undo && actionName(undo);
  const label = t({ message: 'Undo', context: 'move' });
  return (
    <Button
      variant="quiet"
      icon={Undo2}
      aria-label={name ? `${label}: ${name}` : label}
      aria-disabled={!undo}
      tooltip={name ? t`Undo: ${name}` : t`Nothing to undo`}
      shortcut="Ctrl+Z"
      onClick={() => void undoOrRedo('undo')}
      className={`px-2! ${DISABLED_CLASS}`}
    >
      <span className="@max-[860px]/time:hidden">{label}</span>
    </Button>
  );
}

export function RedoButton(): JSX.Element {
  const redo = useUndoTarget('redo');
  const name = redo && actionName(redo);
  return (
    <IconButton
      icon={Redo2}
      aria-label={name ? t`Redo: ${name}` : t`Redo`}
      aria-disabled={!redo}
      shortcut="Ctrl+Shift+Z"
      onClick={() => void undoOrRedo('redo')}
      className={DISABLED_CLASS}
    />
  );
}
