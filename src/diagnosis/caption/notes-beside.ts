import type { Finding } from '../../protocol/finding.ts';
import { TRAITS } from '../findings/finding-traits.ts';

/** Returns the notes that belong in the caption of a service's problem: one that may be behind it, and the command that it holds up. */
export function notesBeside({ id, code, subject }: Finding, findings: readonly Finding[]): Finding[] {
  if (subject.kind !== 'service') return [];
  const hasFailingCalls = findings.some((one) => one.code === 'requests-failing' && one.figures.from === subject.name);
  const mayLackDependency = code === 'unhealthy' ? hasFailingCalls : code !== 'task-rejected';
  const mayExplain = (note: Finding): boolean =>
    note.code === 'env-not-read' ||
    (note.code === 'check-needs-own-name' && code === 'unhealthy') ||
    (note.code === 'depends-on-ignored' && note.figures.isAhead && mayLackDependency);
  const { failure } = TRAITS[code];
  const hasFailedTasks = failure === 'repeating' || failure === 'final';
  const hints = hasFailedTasks ? findings.filter((note) => note.subject.id === subject.id && mayExplain(note)) : [];
  const hint = hints.find((note) => note.code === 'check-needs-own-name') ?? hints[0];
  const waiting = findings.find(
    ({ code, cause }) => code === 'command-waiting' && cause && 'finding' in cause && cause.finding === id,
  );
  return [hint, waiting].filter((note) => note !== undefined);
}
