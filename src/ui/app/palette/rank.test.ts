import { describe, expect, it } from 'vitest';
import { type Entry, harmlessFirst, isReadOnly, rank } from './rank.ts';

const entry = (group: string, text: string, more: Partial<Entry> = {}): Entry => ({
  group,
  text,
  run: () => {},
  ...more,
});
const fallback = entry('Show', 'Search the events');
const entries = [
  entry('Action', 'Remove: web', { changesCluster: true, harmlessAlternative: entry('Go to', 'web') }),
  entry('Scenario', 'Empty', { changesCluster: true }),
  entry('Go to', 'web, service'),
];
const texts = (query: string) => harmlessFirst(rank([], entries, query), fallback).map(({ text }) => text);

describe('the first result', () => {
  it('is the object itself for its name', () => {
    expect(texts('web')).toEqual(['web, service', 'Remove: web']);
  });

  it('is harmless even if only destructive entries match, and these follow it', () => {
    expect(texts('remove web')).toEqual(['web', 'Remove: web']);
    expect(texts('empty')).toEqual(['Search the events', 'Empty']);
  });

  it('changes nothing for any part of any entry', () => {
    const queries = entries.flatMap(({ text }) => [...text].flatMap((_, at) => [text.slice(0, at), text.slice(at)]));
    expect(queries.filter((query) => harmlessFirst(rank([], entries, query), fallback)[0]?.changesCluster)).toEqual([]);
  });
});

it.each([
  ['docker service ls', true],
  ['docker service ps --no-trunc web', true],
  ['docker service rm ls', false],
  ['docker rm ps', false],
  ['docker ps; docker service rm web', false],
  ['docker ps > notes', false],
])('%s only reads: %s', (command, expected) => {
  expect(isReadOnly(command)).toBe(expected);
});
