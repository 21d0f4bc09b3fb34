/**
 * Reviews a learner's fix. Each kind of incident says what is left of its cause, and which changes are fixes or
 * workarounds. A change that no rule knows is called unneeded only if a known fix has removed the cause, because it may
 * otherwise be the very thing that helped.
 *
 * The changes are the settings of services, nodes and hosts that differ afterwards, plus restarts, kills and forced
 * updates.
 */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../protocol/events.ts';
import type { Inventory } from '../../protocol/inventory.ts';
import { changeText } from './change-text.ts';
import { type Change, changeKey, itemKey } from './changes.ts';

/** The changes between the report of an incident and the end of its repair. */
export interface FixRecord {
  began: Micros;
  changes: readonly Change[];
  after: Inventory;
}

/** Queries on the cluster after the repair. An item is named as by `itemKey`, such as `service web`. */
export interface RepairedCluster {
  /** Returns no values if the item or the setting is missing. */
  values(item: string, setting: string): readonly string[];
  /** Returns true if the item exists and is older than the report. */
  isOriginal(item: string): boolean;
  /** Returns true if there is a change whose key matches this pattern. */
  hasChange(pattern: string): boolean;
}

/** How the review rates a change. `step` is neutral: a step on the way, which is neither praised nor blamed. */
export type Judgement = 'fix' | 'workaround' | 'unneeded' | 'harmful' | 'step';

export interface ReviewRule {
  /** A regular expression for the whole key of a change. */
  on: string;
  is: Judgement;
  /** Limits the rule. By default, `fix` applies if the cause is gone, `workaround` if it remains, and others always. */
  when?: (change: Change) => boolean;
  why?: string;
}

export interface Assessment {
  /** Says what is left of the cause. It is false if nothing is. */
  remains: string | false;
  /** The first rule that applies judges a change. */
  rules: readonly ReviewRule[];
}

export interface Review {
  result: 'removed' | 'partial' | 'workaround' | 'unexplained';
  summary: string;
  items: readonly { is: Judgement; text: string }[];
}

const ORDER: readonly Judgement[] = ['fix', 'workaround', 'step', 'harmful', 'unneeded'];

const matches = (pattern: string, change: Change): boolean => new RegExp(`^(?:${pattern})$`).test(changeKey(change));

export const isSwitchedOn = ({ added }: Change): boolean => added.length > 0;
const addsNothing = ({ added }: Change): boolean => added.length === 0;

const harmfulRules: readonly ReviewRule[] = [
  { on: 'service \\S+ removed', is: 'harmful', why: t`Nothing does its work now.` },
  {
    on: 'service \\S+ replicas',
    is: 'harmful',
    when: ({ added, removed }) => Number(added[0]) < Number(removed[0]),
    why: t`Fewer tasks now do its work.`,
  },
  { on: 'service \\S+ publish', is: 'harmful', when: addsNothing, why: t`Its clients lose that port.` },
  { on: 'service \\S+ mount', is: 'harmful', when: addsNothing, why: t`Its tasks no longer see those files.` },
  { on: 'volume \\S+ (removed|recreated)', is: 'harmful', why: t`Whatever it held is gone.` },
  {
    on: 'node \\S+ availability',
    is: 'harmful',
    when: ({ added }) => added[0] !== 'active',
    why: t`It gets no new tasks until someone activates it.`,
  },
  { on: 'node \\S+ removed|host \\S+ removed', is: 'harmful' },
  { on: 'host \\S+ (power|daemon|cable)', is: 'harmful', when: addsNothing, why: t`The swarm cannot use it now.` },
  { on: 'host \\S+ blocked', is: 'harmful', when: isSwitchedOn },
];

export function reviewFix(assess: (outcome: RepairedCluster) => Assessment, record: FixRecord): Review {
  const { remains, rules } = assess(repairedClusterOf(record));
  const applies = ({ is, when }: ReviewRule, change: Change): boolean => {
    if (when) return when(change);
    if (is === 'fix') return !remains;
    return is !== 'workaround' || remains !== false;
  };
  const judged = record.changes
    .map((change) => ({
      change,
      rule: [...rules, ...harmfulRules].find((rule) => matches(rule.on, change) && applies(rule, change)),
    }))
    // A pull is usually a part of the diagnosis.
    .filter(({ change, rule }) => rule || change.what !== 'pulled');
  const has = (judgement: Judgement): boolean => judged.some(({ rule }) => rule?.is === judgement);
  const result = resultOf(remains !== false, has('fix'), has('workaround'));
  const items = judged.map(({ change, rule }) => ({
    is: rule?.is ?? (result === 'removed' ? 'unneeded' : 'step'),
    text: [changeText(change), rule?.why].filter(Boolean).join(' '),
  }));
  const summary = {
    removed: t`The fix removed the cause.`,
    partial: t`The fix removed only a part of the cause.`,
    workaround: t`The fix works around the cause.`,
    unexplained: remains
      ? t`The cause is still there.`
      : t`The goals were met in a way that this review does not know.`,
  }[result];
  return {
    result,
    summary: remains ? `${summary} ${remains}` : summary,
    items: items.toSorted((a, b) => ORDER.indexOf(a.is) - ORDER.indexOf(b.is)),
  };
}

function resultOf(remains: boolean, hasFix: boolean, hasWorkaround: boolean): Review['result'] {
  if (hasFix && !remains) return 'removed';
  if (hasWorkaround) return 'workaround';
  return hasFix ? 'partial' : 'unexplained';
}

function repairedClusterOf({ began, changes, after }: FixRecord): RepairedCluster {
  const items = new Map(after.items.map((item) => [itemKey(item), item]));
  return {
    values: (item, setting) => items.get(item)?.settings[setting] ?? [],
    isOriginal: (item) => (items.get(item)?.createdAt ?? Number.POSITIVE_INFINITY) < began,
    hasChange: (pattern) => changes.some((change) => matches(pattern, change)),
  };
}

/** Returns true if the host has power, a running daemon and a network connection. */
export function isUp({ values }: RepairedCluster, host: string): boolean {
  return ['power', 'daemon', 'cable'].every((setting) => values(`host ${host}`, setting).length > 0);
}
