/** The contents of a step, as parsed from Markdown. There is no HTML, so a lesson file cannot inject any. */
import type { Move } from './move.ts';

export type Inline =
  | { kind: 'text' | 'code' | 'emphasis'; text: string }
  /** Bold text. If it names a node, service, task or network, it gets that object's colour. */
  | { kind: 'strong'; text: string }
  | { kind: 'term'; text: string; term: string }
  | { kind: 'link'; text: string; url: string };

/** A run of formatted text, such as a paragraph or a table cell. */
export type Text = readonly Inline[];

export const FIGURES = [
  'planes',
  'reconciliation',
  'task-pipeline',
  'raft-roles',
  'raft-log',
  'quorum-table',
  'swarm-ports',
  'vxlan-packet',
  'vip-and-dnsrr',
  'mesh-and-proxy',
] as const;
export type FigureName = (typeof FIGURES)[number];

export interface DrawnEntry {
  entry?: string;
  term: number;
  committed?: boolean;
}

/** A manager in a figure, which draws only the fields that are given. */
export interface DrawnManager {
  name: string;
  role?: 'leader' | 'candidate' | 'follower' | 'off';
  term?: number;
  votedFor?: string;
  log?: readonly DrawnEntry[];
}

export type Block =
  | { kind: 'paragraph' | 'note'; text: Text }
  | { kind: 'list'; ordered: boolean; items: readonly Text[] }
  | { kind: 'table'; head: readonly Text[]; rows: readonly (readonly Text[])[] }
  /** A file or some output. `highlighted` counts lines from 1. */
  | { kind: 'code'; text: string; language: string; file?: string; highlighted: readonly number[] }
  /** `url` begins with `https://` or `data:image/`. It is null for a relative address, which cannot be resolved. */
  | { kind: 'image'; alt: string; url: string | null }
  /** One button for each move. */
  | { kind: 'buttons'; moves: readonly Move[] }
  | { kind: 'figure'; name: FigureName }
  | { kind: 'managers'; managers: readonly DrawnManager[] }
  /** Marks where the step's question appears. */
  | { kind: 'question' };

/** Takes a text literally, except that backquotes mark code. */
export function splitCode(text: string): Text {
  return text.split(/`([^`\n]+)`/).map((part, index) => ({ kind: index % 2 === 1 ? 'code' : 'text', text: part }));
}

export function plainText(text: Text): string {
  return text.map((inline) => inline.text).join('');
}

/** Returns the block's running text. Code, images, buttons and figures have none. */
export function textsOf(block: Block): readonly Text[] {
  if (block.kind === 'paragraph' || block.kind === 'note') return [block.text];
  if (block.kind === 'list') return block.items;
  return block.kind === 'table' ? [...block.head, ...block.rows.flat()] : [];
}
