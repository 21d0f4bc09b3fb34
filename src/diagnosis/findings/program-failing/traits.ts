/** The traits of this finding that depend on its figures. */
import type { Finding } from '../../../protocol/finding.ts';
import type { CaptionRole, YieldsTo } from '../traits.ts';

/** A crash loop, and the failures of the background clients, have findings of their own, which then give this reason. */
export function roleOfFailingProgram({ code, figures }: Finding): CaptionRole {
  if (code !== 'program-failing' || figures.isTyped) return 'answer';
  return figures.symptom.is === 'exit' && !figures.symptom.isRepeating ? 'warning' : 'background';
}

/** If the program only waits for another, or cannot reach it for an unknown reason, the cluster may be to blame. */
export function failingProgramYieldsTo({ code, figures }: Finding): YieldsTo {
  if (code !== 'program-failing') return 'nothing';
  const { cause } = figures;
  const isOpen = cause.is === 'awaits' || (cause.is === 'calls-fail' && !cause.end && !cause.loopback);
  return isOpen ? 'problems' : 'nothing';
}

/** A crash interrupts the story of the change that has caused it, for long enough to be read. */
export const isRecentCrash = ({ code, figures, isNew }: Finding): boolean =>
  code === 'program-failing' && isNew && figures.symptom.is === 'exit' && figures.symptom.isRecent;
