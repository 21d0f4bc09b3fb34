/** Finds a field for text that is typed while a modal dialog is open and none of its fields has the focus. */
import { useDialog } from '../state/dialog.ts';

const openDialogs = (): HTMLDialogElement[] => [...document.querySelectorAll<HTMLDialogElement>('dialog[open]')];

export const isDialogOpen = (): boolean => openDialogs().length > 0;

/** Returns true if a dialog has been requested, and still waits for its code or its contents. */
export const isLoadingDialog = (): boolean => useDialog.getState().dialog !== null && !isDialogOpen();

/** Returns the first visible field of the front dialog that takes free text. */
export function dialogField(): HTMLElement | undefined {
  const fields = openDialogs()
    .at(-1)
    ?.querySelectorAll<HTMLElement>(':is(input:not([type=number]), textarea):read-write');
  return [...(fields ?? [])].find((field) => field.checkVisibility());
}

/** Closes the dialogs as Escape does. Returns false, and closes none, if one of them needs an answer. */
export function dismissDialogs(): boolean {
  const dialogs = openDialogs();
  if (dialogs.some((dialog) => !dialog.hasAttribute('data-closable'))) return false;
  for (const dialog of dialogs.reverse()) {
    dialog.dispatchEvent(new Event('cancel', { cancelable: true }));
    // The page is inert until then, and React would remove the dialog only after this key.
    dialog.close();
  }
  return true;
}
