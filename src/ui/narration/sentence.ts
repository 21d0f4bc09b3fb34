/** A sentence in two parts, and how texts of the engine become sentences. */
import { t } from '@lingui/core/macro';
import { reasonText } from './reason-text.ts';

/** `lead` is what happened, to be set in bold; `rest` what follows from it or why. */
export interface Sentence {
  lead: string;
  rest: string;
}

export const say = (lead: string, rest = ''): Sentence => ({ lead, rest });

/** A reason as a sentence of its own; names of hosts keep their spelling. */
export function because(reason: string): string {
  if (!reason) return '';
  const words = reasonText(reason);
  const first = /^[a-z]+\b(?!\d)/.test(words) ? words[0]?.toUpperCase() : words[0];
  return `${first}${words.slice(1)}${/[.!?]$/.test(words) ? '' : '.'}`;
}

/** `, term 3`: in which term of Raft it happened, at the end of a sentence; nothing without a term. */
export const termText = (term: unknown): string => (typeof term === 'number' ? t`, term ${term}` : '');

const roles: Readonly<Record<string, string>> = {
  manager: t`manager`,
  worker: t`worker`,
  leader: t`leader`,
  candidate: t`candidate`,
  follower: t`follower`,
};

/** What somebody is, in docker's words or Raft's. */
export const roleText = (role: string): string => roles[role] ?? role;

/** `a, b and c`. */
export function listed(words: readonly string[]): string {
  return words.length > 1 ? t`${words.slice(0, -1).join(', ')} and ${String(words.at(-1))}` : (words[0] ?? '');
}
