/** Table tests for the small conversions: timestamps, durations, Go's empty values, filters and swarm events. */
import { describe, expect, it } from 'vitest';
import { humanDuration } from '../../../lib/text/human-duration.ts';
import { seconds } from '../../kernel/time.ts';
import { attempt } from '../errors.ts';
import { parseFilters } from '../filters.ts';
import { filled, sortedMap, struct } from '../go-json.ts';
import { macAddress } from './endpoint.ts';
import { mergeSwarmSpec, swarmSpecJson } from './swarm.ts';
import { parseTimestamp, rfc3339, unixSeconds } from './time.ts';

const minutes = (n: number) => seconds(60 * n);
const hours = (n: number) => minutes(60 * n);
/** 2026-11-21T00:00:00Z */
const EPOCH = 1_795_219_200_000;

describe('times', () => {
  it.each([
    [0, 0, '1970-01-01T00:00:00Z'],
    [EPOCH, 0, '2026-11-21T00:00:00Z'],
    [EPOCH, 1, '2026-11-21T00:00:00.000001Z'],
    [EPOCH, 1_500_000, '2026-11-21T00:00:01.5Z'],
    [EPOCH, 86_399_999_999, '2026-11-21T23:59:59.999999Z'],
    [951_782_400_000, 0, '2000-02-29T00:00:00Z'],
    [1_709_251_199_000, 0, '2024-02-29T23:59:59Z'],
    [EPOCH, 41 * 86_400_000_000, '2027-01-01T00:00:00Z'],
  ])('epoch %i and %i microseconds are %s', (epoch, at, expected) => {
    expect(rfc3339(epoch, at)).toBe(expected);
    expect(parseTimestamp(epoch, expected)).toBe(at);
  });

  it.each([
    ['1795219201', 1_000_000],
    ['1795219200.25', 250_000],
    ['2026-11-21T01:00:00+01:00', 0],
    ['2026-11-21', 0],
    ['yesterday', null],
  ])('%s is %i', (text, expected) => {
    expect(parseTimestamp(EPOCH, text)).toBe(expected);
  });

  it('are truncated to whole seconds', () => {
    expect(unixSeconds(EPOCH, 1_999_999)).toBe(1_795_219_201);
  });
});

describe('durations', () => {
  it.each([
    [0, 'Less than a second'],
    [seconds(1), '1 second'],
    [seconds(59), '59 seconds'],
    [seconds(60), 'About a minute'],
    [minutes(2), '2 minutes'],
    [minutes(60), 'About an hour'],
    [minutes(91), '2 hours'],
    [hours(47), '47 hours'],
    [hours(48), '2 days'],
    [hours(24 * 15), '2 weeks'],
    [hours(24 * 61), '2 months'],
    [hours(24 * 800), '2 years'],
  ])('%i microseconds are %s', (span, expected) => {
    expect(humanDuration(span / 1000)).toBe(expected);
  });
});

describe('Go', () => {
  it('omits empty values', () => {
    expect(['', 0, false, null, [], {}].map(filled)).toEqual(Array(6).fill(undefined));
    expect(['a', 1, true, [0], { a: '' }].map(filled)).toEqual(['a', 1, true, [0], { a: '' }]);
  });

  it('writes struct fields in declaration order and map keys sorted', () => {
    expect(JSON.stringify(struct({ b: 1, a: undefined, c: sortedMap({ z: 1, y: 2 }) }))).toBe(
      '{"b":1,"c":{"y":2,"z":1}}',
    );
  });
});

describe('filters', () => {
  it.each([
    [undefined, { ok: true, value: {} }],
    ['', { ok: true, value: {} }],
    ['{"name":["a","b"]}', { ok: true, value: { name: ['a', 'b'] } }],
    ['{"name":{"a":true,"b":false}}', { ok: true, value: { name: ['a'] } }],
    ['{"odd":["a"]}', { ok: false, status: 400, message: "invalid filter 'odd'" }],
    ['[1]', { ok: false, status: 400, message: 'invalid filter' }],
    ['{', { ok: false, status: 400, message: 'invalid filter' }],
  ])('%s', (text, expected) => {
    expect(attempt(() => parseFilters(text, ['name']))).toEqual(expected);
  });
});

it('a MAC address is derived from the IP address', () => {
  expect(macAddress('10.0.1.3/24')).toBe('02:42:0a:00:01:03');
  expect(macAddress('')).toBe('');
});

describe('swarm settings', () => {
  it('survive a round trip', () => {
    const spec = mergeSwarmSpec({
      Orchestration: { TaskHistoryRetentionLimit: 7 },
      Raft: { ElectionTick: 10, HeartbeatTick: 1, SnapshotInterval: 500 },
      CAConfig: { NodeCertExpiry: 3_600_000_000_000 },
      EncryptionConfig: { AutoLockManagers: true },
    });
    expect(mergeSwarmSpec(swarmSpecJson(spec))).toEqual(spec);
  });

  it('keep their value when omitted or zero', () => {
    const spec = mergeSwarmSpec({ Dispatcher: { HeartbeatPeriod: 0 }, Orchestration: {} });
    expect([spec.dispatcherHeartbeat, spec.taskHistoryLimit]).toEqual([seconds(5), 5]);
  });
});
