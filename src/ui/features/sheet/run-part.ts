/** Carries out a part of a sheet: types its commands one after the other, as a paste would run them, or saves its file. */

import { t } from '@lingui/core/macro';
import { flatten } from '../../../course/sheets/command-shapes.ts';
import { commandsOf } from '../../../course/sheets/commands.ts';
import { filledText } from '../../../course/sheets/fill-in.ts';
import type { Part } from '../../../course/sheets/sheet.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { catchUp, failureOf, latestSnapshot, runInTerminal } from '../../player/play/lesson-moves.ts';
import { notePart, type PartRun, useSheet } from '../../player/sheet/sheet-store.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { showTerminal } from '../../state/dock.ts';
import { onCommandNeedsTime } from '../../state/paused-commands.ts';
import { machineNamed } from '../../state/rows.ts';
import { ensureSession, sendInput } from '../../state/terminal-sessions.ts';
import { call, send } from '../../state/worker-client.ts';
import { piecesOf, valuesIn } from './pieces.ts';

/** The exit status of a command that Ctrl+C has ended. */
const INTERRUPTED = 130;

/** If the terminal is busy, a run can ask the user, end its command, or type into that, as into a container's shell. */
export type WhenBusy = 'ask' | 'interrupt' | 'type';

/** `from` continues a run that has stopped to ask. */
export async function runPart(part: Part, from = 0, whenBusy: WhenBusy = 'ask'): Promise<void> {
  const { id } = part;
  const run: PartRun = { is: 'running' };
  const { jumps } = useCluster.getState().actions;
  const isOwn = (): boolean => useSheet.getState().runs[id] === run;
  const isWanted = (): boolean => isOwn() && useCluster.getState().actions.jumps === jumps;
  const end = (failure: string): void => {
    // The first failure is the one to know about.
    if (isWanted())
      notePart('ends', id, {
        failure: useSheet.getState().ends[id]?.failure || failure,
        serial: useCluster.getState().actions.serial,
      });
  };
  notePart('runs', id, run);
  if (from === 0) notePart('ends', id, undefined);
  const question = await carryOut(part, from, whenBusy, { isWanted, end }).catch(
    (error: Error) => void end(error.message),
  );
  if (isOwn()) notePart('runs', id, question);
}

interface Progress {
  isWanted(): boolean;
  end(failure: string): void;
}

/** Resolves to the question at which it has stopped, if any. */
async function carryOut(
  part: Part,
  from: number,
  whenBusy: WhenBusy,
  { isWanted, end }: Progress,
): Promise<PartRun | undefined> {
  const { kind, host, path } = part;
  const texts = kind === 'file' ? [part.text] : commandsOf(part.text);
  for (let next = from; next < texts.length; next++) {
    const snapshot = await latestSnapshot();
    if (!isWanted()) return;
    const machine = machineNamed(snapshot, host);
    const node = host;
    if (!machine)
      throw new Error(t`${node} does not exist yet. Run the steps before this one, or choose another host.`);
    if (!machine.power) throw new Error(t`${node} is powered off.`);
    const pieces = piecesOf(texts[next]!, host, snapshot);
    const text = filledText(pieces);
    if (text === null) return { is: 'asking', key: valuesIn(pieces).find(({ value }) => value === null)!.key, next };
    ensureSession(host);
    if (kind === 'file') return void end((await call({ call: 'save-file', host, path, text })).failure ?? '');
    const { command } = await call({ call: 'running-command', host });
    if (!isWanted()) return;
    if (command !== null && whenBusy === 'ask') return { is: 'blocked', command, next };
    if (command !== null) setPlaying(true);
    if (command !== null && whenBusy === 'type') {
      showTerminal(host);
      sendInput(host, `${text.replaceAll('\n', '\r')}\r`);
      continue;
    }
    if (command !== null) send({ type: 'terminal-interrupt', host });
    const stopListening = onCommandNeedsTime(() => setPlaying(true), useActivity.getState().signal);
    const outcome = await runInTerminal(host, text).finally(catchUp).finally(stopListening);
    if (outcome === INTERRUPTED) return;
    const failure = failureOf(outcome);
    // The sheet's own wording has none of the user's values.
    if (failure) end(texts.length > 1 ? `${failure}: ${flatten(texts[next]!)}` : failure);
    else if (next === texts.length - 1) end('');
  }
}

/** Also drops the part's remaining commands. */
export function stopPart({ id, host }: Part): void {
  notePart('runs', id, undefined);
  send({ type: 'terminal-interrupt', host });
}
