/**
 * A reducer for the state of one part of a lab sheet (a Markdown tutorial): a block of commands or a file, with its Run
 * or Save button. `PartResult` is saved, so its field names are fixed.
 */
import type { Lack, PartVerdict } from '../../../protocol/sheet-trial.ts';

export interface PartResult {
  /** The error message, with code in backticks. It is empty unless a command has failed. */
  failure: string;
  /** The index of the command at which Run continues. Absent once the part has reached its end. */
  next?: number | undefined;
  /** The missing dependency that made the command fail, and the directory in which it ran. */
  lack?: Lack | undefined;
  directory?: string;
  /** A remark of the simulator on a command that has not failed. */
  note?: string;
  /** The user has skipped one of its commands. */
  isSkipped?: true;
  /** It is not known how one of its commands has ended. */
  isUnsure?: true;
  /** The ids of the services and containers that this part was the last to create or change. */
  deployed?: readonly string[];
  /** Why one of those did not start, when last seen. It stays after that one is removed or changed. */
  trouble?: { id: string; reason: string } | undefined;
  /** The serial number of its action in `UndoState`, so that Undo also clears the part's check mark. */
  serial: number;
}

export type PartRun =
  | { is: 'running' }
  /** The terminal is still running `command`. `next` counts the part's commands that have ended. */
  | { is: 'blocked'; command: string; next: number }
  /** Saving would replace a text that is not the sheet's. */
  | { is: 'overwriting' }
  /** The sheet does not say clearly on which host the part belongs. */
  | { is: 'asking-host' }
  /** The run waits for the user's value for the placeholder `key`. */
  | { is: 'asking'; key: string; next: number };

export interface PartState {
  /** The result of the last run. Only this field is saved. */
  end?: PartResult | undefined;
  run?: PartRun | undefined;
  verdict?: PartVerdict | undefined;
}

export type PartEvent =
  | { is: 'started'; run: PartRun }
  /** `question` is what the run waits for. A run that the user has stopped asks none. */
  | { is: 'ended'; end: PartResult; question?: PartRun | undefined }
  | { is: 'abandoned' }
  | { is: 'skipped'; end: Pick<PartResult, 'serial' | 'next' | 'deployed'> }
  /** The user has supplied what the failed command lacked, and Run tries it again. */
  | { is: 'remedied' }
  /** The commands that have run need not run again, unless they have changed. */
  | { is: 'corrected'; keepsProgress: boolean }
  /** A later command changes these services, so their failure no longer counts against this part. */
  | { is: 'superseded'; ids: readonly string[] }
  /** These services and containers have started, so no later failure counts against this part. */
  | { is: 'settled'; ids: readonly string[] }
  | { is: 'observed'; trouble: PartResult['trouble'] }
  | { is: 'tried'; verdict: PartVerdict | undefined };

export function reducePart(state: PartState, event: PartEvent): PartState {
  const { end, run } = state;
  const withResult = (change: Partial<PartResult>): PartState => ({ ...state, end: end && { ...end, ...change } });
  switch (event.is) {
    case 'started':
      return { ...state, end: undefined, run: event.run };
    case 'ended':
      return { ...state, end: event.end, run: run && event.question };
    case 'abandoned':
      return { ...state, run: undefined };
    case 'skipped':
      return { ...state, end: { ...event.end, failure: '', isSkipped: true }, run: undefined };
    case 'remedied':
      return withResult({ failure: '', lack: undefined });
    case 'corrected':
      return event.keepsProgress && end?.next ? { end: { ...end, failure: '', lack: undefined } } : {};
    case 'superseded':
    case 'settled': {
      if (!end?.deployed?.some((id) => event.ids.includes(id))) return state;
      const hasRecovered = event.is === 'settled' && event.ids.includes(end.trouble?.id ?? '');
      const deployed = end.deployed.filter((id) => !event.ids.includes(id));
      return withResult({ deployed, ...(hasRecovered && { trouble: undefined }) });
    }
    case 'observed':
      return withResult({ trouble: event.trouble });
    case 'tried':
      return { ...state, verdict: event.verdict };
  }
}

/** An `open` part has not reached its end, and one that `ran` has an unknown outcome. Only `done` gets a check mark. */
export function partStatusOf(end: PartResult | undefined): 'open' | 'skipped' | 'ran' | 'done' {
  if (end?.failure !== '' || end.next !== undefined) return 'open';
  return end.isSkipped ? 'skipped' : end.isUnsure ? 'ran' : 'done';
}
