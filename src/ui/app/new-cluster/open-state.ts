/** The state of the Open dialog, which runs one step at a time. Its text outlives it, so that no error loses input. */
import { create } from 'zustand';
import { clearDialogFailure, openDialog } from '../../state/dialog.ts';

/** One step of opening something. It rejects with a message for the user, and returns false if nothing has opened. */
export type OpenStep = (signal: AbortSignal) => unknown;

export interface Answer {
  label: string;
  about: string;
  step: OpenStep;
}

export interface Question {
  text: string;
  answers: readonly Answer[];
}

interface OpenDialogState {
  text: string;
  question: Question | null;
  /** Says what is being done. Empty when idle. */
  progressText: string;
  /** Says what was done, if nothing on the page shows it. */
  outcome: string;
}

const idle: Omit<OpenDialogState, 'text'> = { question: null, progressText: '', outcome: '' };
export const useOpenDialog = create<OpenDialogState>()(() => ({ ...idle, text: '' }));

export const enterOpenText = (text: string): void => useOpenDialog.setState({ text });
export const showOpenProgress = (progressText: string): void => useOpenDialog.setState({ progressText });
export const showOpenOutcome = (outcome: string): void => useOpenDialog.setState({ outcome });

let controller = new AbortController();

/** Runs one step, and cancels the one before it. */
export async function runOpenStep(progressText: string, step: OpenStep): Promise<void> {
  cancelOpenStep();
  controller = new AbortController();
  const { signal } = controller;
  showOpenProgress(progressText);
  clearDialogFailure();
  try {
    if ((await step(signal)) !== false) enterOpenText('');
  } catch (error) {
    if (!signal.aborted) openDialog('open', (error as Error).message);
  }
  if (!signal.aborted) showOpenProgress('');
}

export function cancelOpenStep(): void {
  controller.abort();
  useOpenDialog.setState(idle);
}

export function askQuestion(text: string, answers: readonly Answer[]): false {
  useOpenDialog.setState({ question: { text, answers } });
  return false;
}
