/** The traits of every code. They import neither rules nor words, so both the worker and the page can read them. */
import type { Finding, FindingCode } from '../../protocol/finding.ts';
import * as allTraits from './all-traits.ts';
import { DEFAULT_TRAITS, type OwnTraits, type Told, type Traits } from './traits.ts';

export const TRAITS = Object.fromEntries(
  Object.entries(allTraits satisfies Record<FindingCode, OwnTraits>).map(([code, own]) => [
    code,
    { ...DEFAULT_TRAITS, ...own },
  ]),
) as Readonly<Record<FindingCode, Traits>>;

export function toldAs(finding: Finding, findings: readonly Finding[] = []): Told {
  const { told } = TRAITS[finding.code];
  return typeof told === 'function' ? told(finding, findings) : told;
}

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
