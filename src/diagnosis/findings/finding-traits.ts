/**
 * Looks up the traits of each kind of finding, which say how it is ranked and shown (see `traits.ts`). Traits import
 * neither rules nor texts, so both the worker and the page can read them.
 */
import type { Finding, FindingCode } from '../../protocol/finding.ts';
import * as allTraits from './all-traits.ts';
import { type CaptionRole, DEFAULT_TRAITS, type TraitOverrides, type Traits } from './traits.ts';

export const TRAITS = Object.fromEntries(
  Object.entries(allTraits satisfies Record<FindingCode, TraitOverrides>).map(([code, overrides]) => [
    code,
    { ...DEFAULT_TRAITS, ...overrides },
  ]),
) as Readonly<Record<FindingCode, Traits>>;

export function captionRoleOf(finding: Finding, findings: readonly Finding[] = []): CaptionRole {
  const { captionRole: role } = TRAITS[finding.code];
  return typeof role === 'function' ? role(finding, findings) : role;
}

/** The codes of the findings that can explain missing tasks, the most informative first. */
export const SHORTAGES: readonly FindingCode[] = Object.entries(TRAITS)
  .flatMap(([code, { shortage }]) => (shortage ? { code: code as FindingCode, order: shortage.order } : []))
  .sort((a, b) => a.order - b.order)
  .map(({ code }) => code);

/**
 * Returns true if the swarm may be called recovered despite this finding. It needs its tasks and its data, but lost
 * nodes may stay away, and failed requests are listed for some seconds more.
 */
export const allowsRecovery = ({ code, severity }: Pick<Finding, 'code' | 'severity'>): boolean =>
  severity === 'note'
    ? code !== 'volume-left-behind' && TRAITS[code].failure === null
    : TRAITS[code].category === 'absence' || (code === 'requests-failing' && severity === 'progress');
