/** Asks a finding which word of a typed line has caused it, and how that line might be repaired. */
import type { Finding, FindingCode, FindingOf } from '../../protocol/finding.ts';
import type { Correction } from '../../protocol/line-repair.ts';
import { corrections as commandRefused } from './command-refused/corrections.ts';
import { corrections as nameAsImage } from './name-as-image/corrections.ts';
import { corrections as optionAfterImage } from './option-after-image/corrections.ts';
import { corrections as portNotPublished } from './port-not-published/corrections.ts';
import { corrections as requestFailed } from './request-failed/corrections.ts';
import { corrections as taskRejected } from './task-rejected/corrections.ts';

const CORRECTORS: { [Code in FindingCode]?: (finding: FindingOf<Code>, line: string) => Correction[] } = {
  'command-refused': commandRefused,
  'name-as-image': nameAsImage,
  'option-after-image': optionAfterImage,
  'port-not-published': portNotPublished,
  'request-failed': requestFailed,
  'task-rejected': taskRejected,
};

/** Returns the likeliest first. They are guesses, so try a repaired line before showing it. */
export const correctionsOf = (findings: readonly Finding[], line: string): Correction[] =>
  findings.flatMap((finding) => correctionsFor(finding, line));

const correctionsFor = <Code extends FindingCode>(finding: FindingOf<Code>, line: string): Correction[] =>
  CORRECTORS[finding.code]?.(finding, line) ?? [];
