/** The dialog that is open. There is at most one. */
import { create } from 'zustand';
import type { DebugInfo } from '../../protocol/debug-info.ts';
import type { ObjectRef } from '../../protocol/events.ts';

export type DialogId =
  | 'form'
  | 'help'
  | 'starts'
  | 'open'
  | 'palette'
  | 'share'
  | 'cast'
  | 'lessons'
  | 'puzzles'
  | 'teach'
  | 'keep'
  | 'assignment-link'
  | 'glossary'
  | 'review'
  | 'homework'
  | 'class-results'
  | 'what-if'
  | 'assumptions';

export type NewObject = 'service' | 'network' | 'volume' | 'secret';

/** The subject of the dialog `form`. `to` is the host on which a task was dropped. */
export type FormRequest =
  | { kind: 'add'; object: NewObject }
  | { kind: 'rollout' | 'attach'; service: string }
  | { kind: 'call'; container: string; info: DebugInfo }
  /** No terminal is free for a command on this host. */
  | { kind: 'busy'; host: string }
  | { kind: 'move'; object: ObjectRef; to: string | null };

interface DialogState {
  dialog: DialogId | null;
  form?: FormRequest;
  /** The error that the dialog opens with, such as an unknown name in the page's address. */
  failure: string;
}

export const useDialog = create<DialogState>()(() => ({ dialog: null, failure: '' }));

export const openDialog = (dialog: DialogId, failure = ''): void => useDialog.setState({ dialog, failure });

export const openForm = (form: FormRequest): void => useDialog.setState({ dialog: 'form', form });

export const closeDialog = (): void => useDialog.setState({ dialog: null });

export const clearDialogFailure = (): void => useDialog.setState({ failure: '' });
