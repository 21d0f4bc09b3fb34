import { expect, test } from 'vitest';
import type { Finding, FindingCode, Severity } from '../protocol/finding.ts';
import { OutageLog } from './outage-log.ts';

const finding = (code: FindingCode, name: string, since: number, severity: Severity = 'problem'): Finding =>
  ({ id: `${code}:${name}`, code, severity, subject: { kind: 'node', id: name, name }, since, cause: null }) as Finding;

test('findings of one kind share a span, which keeps its identity while they last', () => {
  const log = new OutageLog(0);
  const down = ['a', 'b', 'c', 'd'].map((name, index) => finding('node-down', name, 5 + index));
  log.note(10, down);
  const { spans } = log;
  log.note(20, down.slice(1));
  expect(log.spans).toBe(spans);
  log.note(30, []);
  expect(log.spans).toEqual([{ kind: 'down', from: 5, seenAt: 10, to: 30, names: ['a', 'b', 'c'], more: 1 }]);
  expect(log.until(6).spans).toMatchObject([{ from: 5, to: null, names: ['a'], more: 0 }]);
  expect(log.until(5).spans).toEqual([]);
});

test('work in progress is an outage only from when it becomes a problem', () => {
  const log = new OutageLog(0);
  log.note(10, [finding('update-running', 'web', 5, 'progress'), finding('tasks-missing', 'db', 5, 'progress')]);
  expect(log.spans).toEqual([]);
  log.note(11, [finding('update-running', 'web', 5)]);
  expect(log.spans).toMatchObject([{ kind: 'other', from: 10 }]);
});

test('a time that was not diagnosed is marked as unknown, and no outage is stretched over it', () => {
  const log = new OutageLog(0);
  log.note(10, [finding('node-down', 'a', 5)]);
  log.note(90, [], 20);
  expect(log.spans).toMatchObject([
    { kind: 'down', to: 20 },
    { kind: 'unknown', from: 20, to: 90 },
  ]);
});

test('the oldest spans are forgotten, but not one that lasts', () => {
  const log = new OutageLog(0);
  for (let now = 1; now < 1000; now++)
    log.note(now, [finding('node-down', 'a', 1), ...(now % 2 ? [finding('task-failed', 'web', now)] : [])]);
  const [forgotten, lasting, oldest] = log.spans;
  expect(log.spans.length).toBeLessThanOrEqual(120);
  expect(forgotten).toMatchObject({ kind: 'unknown', from: 1, to: oldest!.from - 1 });
  expect(lasting).toMatchObject({ kind: 'down', from: 1, to: null });
});

test('a node stays in the mark for Down until it is Ready', () => {
  const log = new OutageLog(0);
  log.note(10, [finding('node-down', 'a', 5)]);
  log.note(20, [{ ...finding('node-rejoining', 'a', 20, 'progress'), figures: { role: 'worker', isDown: true } }]);
  log.note(30, []);
  expect(log.spans).toMatchObject([{ kind: 'down', from: 5, to: 30 }]);
});
