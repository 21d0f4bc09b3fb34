/** The traits of every code. They import neither rules nor words, so both the worker and the page can read them. */
import type { Finding, FindingCode } from '../../protocol/finding.ts';
import * as allTraits from './all-traits.ts';
import type { Traits } from './traits.ts';

export const TRAITS: Readonly<Record<FindingCode, Traits>> = allTraits;

/** The findings that explain a shortage, the most telling first. */
export const SHORTAGES: readonly FindingCode[] = Object.entries(TRAITS)
  .flatMap(([code, { shortage }]) => (shortage ? { code: code as FindingCode, order: shortage.order } : []))
  .sort((a, b) => a.order - b.order)
  .map(({ code }) => code);

/** A swarm that has recovered has its tasks and its data. Lost nodes stay away, and failed requests are listed for some seconds more. */
export const allowsRecovery = ({ code, severity }: Pick<Finding, 'code' | 'severity'>): boolean =>
  severity === 'note'
    ? code !== 'volume-left-behind' && TRAITS[code].failure === null
    : TRAITS[code].aspect === 'absence' || (code === 'requests-failing' && severity === 'progress');

type Stated = Pick<Finding, 'code' | 'subject'>;

/** The Pending tasks of a service in a crash loop keep being replaced by younger ones, so the loop speaks for them. */
export const isBetweenAttempts = ({ code, subject }: Stated, all: readonly Stated[]): boolean =>
  code === 'unschedulable' && all.some((one) => one.code === 'crash-loop' && one.subject.id === subject.id);
