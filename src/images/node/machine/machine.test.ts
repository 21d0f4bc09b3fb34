// @module-tag slow
import { describe, expect, it } from 'vitest';
import { build } from '../../../engine/kernel/blueprint.ts';
import { StateHistory } from '../../../engine/kernel/state-history.ts';
import type { Host } from './machine.ts';
import { MachinePool, type Memory } from './machine-pool.ts';

/** A guest that evaluates its input, and prints the value. */
const pool = new MachinePool({
  boot: `{
    const n = (globalThis.n = native);
    globalThis.print = (value) => n.call('write', JSON.stringify(['stdout', String(value)]));
    globalThis.guest = {
      deliver(event) { const value = n.evaluate(JSON.parse(event).text, 'input.js'); n.runJobs(); print(value); },
      resolveModule: (importer, name) => { if (name === 'lost') throw new Error('not found'); return name; },
      loadModule: (name) => 'export default "' + name + '"',
      rejected: (promise, reason, isHandled) => print('rejected ' + reason + ' ' + isHandled),
    };
  }`,
  library: { six: '2 * 3' },
});

function run(text: string, memory: Memory = pool.newMemory()): string {
  const lines: string[] = [];
  const host = {
    write: (_: string, line: string) => void lines.push(line),
    exit() {},
    now: () => 5,
    random: () => 0.25,
  };
  const outcome = pool.machineFor(memory).deliver({ kind: 'input', text }, host as unknown as Host);
  if (outcome.kind === 'done') return lines.join('|');
  pool.discard(memory);
  return Object.values(outcome).join(': ');
}

describe('a machine', () => {
  it.each([
    ['[Date.now(), Math.random(), new Date(0).getHours(), "é😀"]', '5,0.25,0,é😀'],
    ['[n.library("six"), typeof native, typeof guest]', '6,undefined,undefined'],
    ['[n.hash("md5", "a")[0], n.hash("md5", new Uint8Array([0, 97]).subarray(1))[0]]', '12,12'],
    ['n.evaluateModule("import a from \'b\'; print(a)", "a.mjs"); 1', 'b|1'],
    ['import("lost").catch(print); 1', 'Error: not found|1'],
    [
      'Promise.reject(1).catch(() => {}); n.promiseState(Promise.resolve())',
      'rejected 1 false|rejected 1 true|fulfilled',
    ],
    ['try { n.call("exit", "[0]") } finally { for (;;); }', 'exited'],
    ['try { (function f() { f() })() } catch (error) { error.name }', 'RangeError'],
    [
      '(async () => { await 1; try { for (const a = []; ;) a.push("x".repeat(1e6)) } catch {} })()',
      'out-of-memory: 50331648',
    ],
  ])('runs %s', (source, result) => expect(run(source)).toBe(result));

  it.each(['for (;;) try { for (;;); } catch {}', '/(a+)+b/.test("a".repeat(50))'])('stops %s', (source) =>
    expect(run(source)).toBe('endless'),
  );

  it.each(['while (true) {}', 'let isDone = false; const ready = () => isDone; while (!ready()) {}'])(
    'stops %s early, because it changes nothing',
    (text) => {
      const machine = pool.machineFor(pool.newMemory());
      expect(machine.deliver({ kind: 'input', text }, {} as Host)).toEqual({ kind: 'endless' });
      expect(machine.instructions).toBeLessThan(30_000_000);
    },
  );

  it('lets a loop go on that only counts, or waits for the clock', () => {
    expect(run('let i = 0; while (i < 5e6) i++; i')).toBe('5000000');
    let reads = 0;
    const host = { now: () => (++reads > 150_000 ? 9 : 5), write() {} } as unknown as Host;
    const event = { kind: 'input', text: 'while (Date.now() < 9) {}' } as const;
    expect(pool.machineFor(pool.newMemory()).deliver(event, host)).toEqual({ kind: 'done' });
  });

  it('serves another process after it was stopped deep in a call', () => {
    const depth = 'var depth = 0; try { (function f() { depth++; f() })() } catch {} depth';
    const usual = run(depth);
    for (let i = 0; i < 3; i++) run('(function f(left) { left ? f(left - 1) : n.call("exit", "[0]") })(300)');
    expect([run('typeof depth'), run(depth)]).toEqual(['undefined', usual]);
  });

  it('refuses a call with wrong arguments', () => {
    expect(run('n.call("listen", "[{}, true]")')).toMatch(/^fault: Error: listen, argument 0/);
    expect(run('n.call("constructor", "[]")')).toBe('fault: Error: there is no call constructor');
  });

  it('is copied with a pending await, shares most pages, and survives the loss of its instance', () => {
    const memory = pool.newMemory();
    run(
      'var count = 0, go; (async () => { count += await new Promise((resolve) => go = resolve); print(count) })()',
      memory,
    );
    const { blueprint } = new StateHistory().take(memory, 1);
    const copy = build(blueprint);
    expect([run('go(1)', memory), run('go(7)', copy)]).toEqual(['1|undefined', '7|undefined']);
    expect(copy.pages.filter((page, index) => page !== memory.pages[index]).length).toBeLessThan(20);
    for (let i = 0; i < 40; i++) run('1');
    expect([run('count', memory), run('count', copy), run('count', structuredClone(copy))]).toEqual(['1', '7', '7']);
  });
});
