/** The state of the Open dialog, which runs one step at a time. Its text outlives it, so that no error loses input. */
import { create } from 'zustand';
import { clearDialogFailure, openDialog } from '../../state/dialog.ts';

/** One step of opening something. It rejects with a message for the user, and returns false if nothing has opened. */
export type Step = (signal: AbortSignal) => unknown;

export interface Answer {
  label: string;
  about: string;
  step: Step;
}

interface OpenState {
  text: string;
  question: { text: string; answers: readonly Answer[] } | null;
  /** Says what is being done. Empty when idle. */
  activity: string;
  /** Says what was done, if nothing on the page shows it. */
  outcome: string;
}

const idle: Omit<OpenState, 'text'> = { question: null, activity: '', outcome: '' };
export const useOpen = create<OpenState>()(() => ({ ...idle, text: '' }));

export const enterOpenText = (text: string): void => useOpen.setState({ text });
export const showOpenProgress = (activity: string): void => useOpen.setState({ activity });
export const showOpenOutcome = (outcome: string): void => useOpen.setState({ outcome });

let job = new AbortController();

/** Runs one step, and cancels the one before it. */
export async function run(activity: string, step: Step): Promise<void> {
  cancelStep();
  job = new AbortController();
  const { signal } = job;
  showOpenProgress(activity);
  clearDialogFailure();
  try {
    if ((await step(signal)) !== false) enterOpenText('');
  } catch (error) {
    if (!signal.aborted) openDialog('open', (error as Error).message);
  }
  if (!signal.aborted) showOpenProgress('');
}

export function cancelStep(): void {
  job.abort();
  useOpen.setState(idle);
}

export function ask(text: string, answers: readonly Answer[]): false {
  useOpen.setState({ question: { text, answers } });
  return false;
}
