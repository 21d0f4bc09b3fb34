/** Says which typed lines of a history have led to a successful request or fault. */
import { type Fields, fieldsOf } from '../../protocol/fields-of.ts';

const ACTS = ['request', 'connect', 'fault', 'files'];

interface Line {
  /** The note, or the input of a graded challenge, that holds its text. */
  typed: Fields;
  hasActed: boolean;
  isRefused: boolean;
  isMistyped: boolean;
  exit?: unknown;
}

/** Returns the objects that hold the text of such a line. */
export function successfulLines(inputs: readonly unknown[]): Set<unknown> {
  const lines: Line[] = [];
  const running = new Map<unknown, Line>();
  for (const input of inputs.map(fieldsOf)) {
    const note = fieldsOf(input.note);
    if (input.kind === 'typed' || note.is === 'typed') {
      // A challenge has no notes, so there a line lasts until the next one on its host.
      const [key, typed] = input.kind === 'typed' ? [input.host, input] : [note.line, note];
      running.delete(key);
      running.set(key, { typed, hasActed: false, isRefused: false, isMistyped: false });
      lines.push(running.get(key)!);
    }
    if (note.is === 'ended' && running.has(note.line)) running.get(note.line)!.exit = note.exit;
    if (note.is === 'ended') running.delete(note.line);
    if (input.kind === 'abandon') running.clear();
    const all = [...running.values()];
    const line = all.findLast(({ typed }) => typed.host === input.host) ?? all.at(-1);
    if (!line) continue;
    const { error, command } = fieldsOf(input.report);
    line.hasActed ||= ACTS.includes(String(input.kind));
    line.isRefused ||= Boolean(error) && command !== '' && !fieldsOf(error).isPartial;
    line.isMistyped ||= 'misfit' in fieldsOf(error);
  }
  // A read may be answered without an input.
  const isSuccessful = ({ hasActed, isRefused, isMistyped, exit }: Line): boolean =>
    !isMistyped && (exit === 0 || (hasActed && !isRefused));
  return new Set(lines.filter(isSuccessful).map(({ typed }) => typed));
}
