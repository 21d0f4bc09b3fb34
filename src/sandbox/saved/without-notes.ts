/** Takes notes (`protocol/lecture-note.ts`) out of a session that is shared. It replays the same without them. */
import type { RecordedInput } from '../simulation/recording.ts';
import type { SavedSession } from './saved-session.ts';

export const effective = (inputs: readonly RecordedInput[]): RecordedInput[] =>
  inputs.filter(({ kind }) => kind !== 'note');

export function withoutNotes(session: SavedSession): SavedSession {
  const { inputs } = session;
  const branches = session.branches?.map((branch) => {
    const { from, shared } = branch;
    const all = [...inputs.slice(0, shared), ...branch.inputs];
    return {
      ...branch,
      from: from && { ...from, inputs: effective(all.slice(0, from.inputs)).length },
      shared: effective(all.slice(0, shared)).length,
      inputs: effective(branch.inputs),
    };
  });
  const subject = session.whatIf?.subject;
  const indexOf = (index: number): number => effective(inputs.slice(0, index)).length;
  const asked = subject?.is === 'history' && { ...subject, from: indexOf(subject.from), to: indexOf(subject.to) };
  return {
    ...session,
    inputs: effective(inputs),
    ...(branches && { branches }),
    ...(asked && { whatIf: { ...session.whatIf, subject: asked } }),
  };
}

const NOT_FOUND = 127;

/** Empties the lines that were no command. One may be a password that was typed at the wrong prompt. */
export function withoutUnknownCommands(session: SavedSession): SavedSession {
  const runs = [session, ...(session.branches ?? [])];
  const notes = runs.flatMap(({ inputs }) => inputs.flatMap((input) => (input.kind === 'note' ? input.note : [])));
  const unknown = new Set(notes.flatMap((note) => (note.is === 'ended' && note.exit === NOT_FOUND ? note.line : [])));
  const emptied = (input: RecordedInput): RecordedInput =>
    input.kind === 'note' && input.note.is === 'typed' && unknown.has(input.note.line)
      ? { ...input, note: { ...input.note, command: '' } }
      : input;
  const branches = session.branches?.map((branch) => ({ ...branch, inputs: branch.inputs.map(emptied) }));
  return { ...session, inputs: session.inputs.map(emptied), ...(branches && { branches }) };
}
