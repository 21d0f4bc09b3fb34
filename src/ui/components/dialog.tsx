/** A modal dialog. The native element provides the focus trap and Escape. */
import { t } from '@lingui/core/macro';
import { type ComponentProps, type JSX, type ReactNode, useEffect, useId, useRef } from 'react';
import { CloseButton } from './button.tsx';

export function Dialog(props: { title: string; onClose?: () => void; children: ReactNode; width?: string }) {
  const { title, onClose, children, width = 'w-[640px]' } = props;
  const titleId = useId();
  return (
    <Modal
      aria-labelledby={titleId}
      onClose={onClose}
      onClick={({ target, currentTarget }) => target === currentTarget && onClose?.()}
      className="m-auto max-h-[calc(100dvh-32px)] max-w-[calc(100vw-24px)] overflow-auto rounded-area bg-card p-0 text-t1 shadow-overlay"
    >
      {/* Presentation mode zooms only the content, because its menus are placed in the window's pixels. */}
      <div className={`${width} max-w-full p-6 [zoom:var(--overlay-zoom,1)] phone:p-4`}>
        <div className="mb-3 flex items-start justify-between gap-4">
          <h2 id={titleId} className="text-title font-bold wrap-anywhere">
            {title}
          </h2>
          {onClose && <CloseButton aria-label={t`Close`} tooltip={false} onClick={onClose} className="-mt-1 -mr-1" />}
        </div>
        {children}
      </div>
    </Modal>
  );
}

/** An unstyled `<dialog>` that is modal for as long as it is rendered. Without `onClose`, it ignores Escape. */
export function Modal({ onClose, ...rest }: ComponentProps<'dialog'> & { onClose?: () => void }): JSX.Element {
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    // A dialog focuses its first button unless a field is marked to be focused instead.
    dialog?.querySelector<HTMLElement>('[data-begin-here]')?.focus();
    return () => dialog?.close();
  }, []);
  return (
    <dialog
      {...rest}
      ref={ref}
      data-closable={onClose ? '' : undefined}
      onCancel={(event) => {
        // A dismissed file chooser sends this event too, as does a dialog that was opened from this one.
        if (event.target !== ref.current) return;
        event.preventDefault();
        onClose?.();
      }}
    />
  );
}
