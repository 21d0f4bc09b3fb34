/**
 * The scheduler's receipt for one decision, made ready to read: what the task asked for, which filter refused which node and by which values, and
 * the order of the rest by what swarm compares: recent failures, tasks of this service, tasks in all.
 */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import { reasonText } from './reason-text.ts';

/** A node that may not have the task: the first filter that refused it, with both values, and those that would have, too. */
export interface RefusedRow {
  node: string;
  filter: string;
  words: string;
  also: readonly string[];
}

/** A part of docker's error, and the nodes that it counts. */
export interface Clause {
  text: string;
  nodes: readonly string[];
}

export interface DecisionText {
  /** `5 fit · 2 refused`. */
  summary: string;
  /** Per filter that refused nodes: its name and how many. */
  refusals: [string, number][];
  columns: string[];
  /** The chosen node first; numbers as text. Empty when none fits. */
  rows: string[][];
  /** Column that decided between the first and the second; null when they are equal in all. */
  decidedBy: number | null;
  /** What else is to be said of it. */
  note: string;
  /** Where the task goes; null: nowhere. */
  chosen: string | null;
  tie: boolean;
  /** What the task asks of a node. */
  demands: readonly string[];
  /** Filters that concern it, in their order. */
  gates: readonly string[];
  refused: readonly RefusedRow[];
  /** Docker's own words when none fits. */
  error: string;
  clauses: readonly Clause[];
}

/** Fewer recent failures do not count. `swarmkit: manager/scheduler/scheduler.go maxFailures` */
const MANY_FAILURES = 5;

/** What swarm compares of a row: recent failures if they are many, tasks of the service, tasks in all. */
export function comparedOf([, failures = '0', ...tasks]: readonly string[]): string[] {
  return [Number(failures) < MANY_FAILURES ? '0' : failures, ...tasks];
}

/** The receipt of a `scheduler.decision` or a `scheduler.unfit`; null when it has nothing to show. */
export function readDecision(event: TraceEvent, service = t`its service`): DecisionText | null {
  const data = event.data ?? {};
  const isUnfit = event.kind === 'scheduler.unfit';
  if (!isUnfit && (event.kind !== 'scheduler.decision' || !Array.isArray(data.ranking))) return null;
  const rows = Array.isArray(data.ranking) ? data.ranking.filter(Array.isArray).map((row) => row.map(String)) : [];
  const refused = readRefused(data.refused);
  const refusals = readRefusals(data.filters);
  const refusedCount = isUnfit ? refused.length : refusals.reduce((sum, [, count]) => sum + count, 0);
  const candidates = isUnfit ? 0 : typeof data.candidates === 'number' ? data.candidates : rows.length;
  const [first, second] = rows;
  const decidedBy = first && second ? decidingColumn(comparedOf(first), comparedOf(second)) : undefined;
  const error = typeof data.explanation === 'string' ? data.explanation : '';
  const fit = `${candidates === 0 ? t`none` : candidates} ${candidates === 1 ? t`fits` : candidates === 0 ? t`fits` : t`fit`}`;
  return {
    summary: refusedCount > 0 ? t`${fit} · ${refusedCount} refused` : fit,
    refusals,
    columns: [t`node`, t`failures`, t`${service} here`, t`all tasks`],
    rows,
    decidedBy: decidedBy ?? null,
    note: data.tie === true ? t`A tie goes to chance.` : '',
    chosen: isUnfit ? null : String(data.node ?? first?.[0] ?? ''),
    tie: data.tie === true,
    demands: texts(data.demands),
    gates: texts(data.gates),
    refused,
    error,
    clauses: clausesOf(error, refused),
  };
}

const decidingColumn = (first: readonly string[], second: readonly string[]) =>
  [1, 2, 3].find((column) => first[column - 1] !== second[column - 1]);

const texts = (value: unknown): string[] => (Array.isArray(value) ? value.map(String) : []);

function readRefusals(filters: unknown): [string, number][] {
  if (typeof filters !== 'object' || filters === null) return [];
  return Object.entries(filters).filter((entry): entry is [string, number] => typeof entry[1] === 'number');
}

function readRefused(value: unknown): RefusedRow[] {
  if (!Array.isArray(value)) return [];
  return value.filter(Array.isArray).map(([node, filter, words, also]) => ({
    node: String(node),
    filter: String(filter),
    words: reasonText(String(words)),
    also: Array.isArray(also) ? also.map((one) => String(Array.isArray(one) ? one[0] : one)) : [],
  }));
}

/** How docker's error begins to speak of each filter. */
const clauseWords: Readonly<Record<string, RegExp>> = {
  ready: /not available for new tasks/,
  resources: /^insufficient resources/,
  plugins: /^missing plugin/,
  constraints: /^scheduling constraints not satisfied/,
  platform: /^unsupported platform/,
  'host-ports': /^host-mode port already in use/,
  'max-replicas': /^max replicas per node limit/,
  volumes: /^cannot fulfill requested CSI/,
};

/** The parts of `no suitable node (a on 3 nodes; b on 1 node)`, each with the nodes it counts. */
export function clausesOf(error: string, refused: readonly RefusedRow[]): Clause[] {
  const inner = /^no suitable node \((.*)\)$/.exec(error)?.[1] ?? error;
  if (inner === '') return [];
  return inner.split('; ').map((text) => {
    const filter = Object.keys(clauseWords).find((name) => clauseWords[name]?.test(text));
    return { text, nodes: refused.filter((row) => row.filter === filter).map(({ node }) => node) };
  });
}
