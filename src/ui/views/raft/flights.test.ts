import { describe, expect, it } from 'vitest';
import { Flights } from './flights.ts';

const request = { id: 1, kind: 'raft.vote-request', from: 'a', to: 'b', departs: 0, arrives: 300 };
const reply = { id: 2, kind: 'raft.vote-reply', from: 'b', to: 'a', departs: 300, arrives: 600 };
const drawn = (flights: Flights, now: number, clock: number) =>
  [...flights.positions(now, clock)].map(([{ type }, { share, isLost }]) => [type, share, isLost]);

describe('messages on the ring', () => {
  it('take a second for a vote, and the reply waits for its request', () => {
    const flights = new Flights();
    flights.update([reply, request], 0, true);
    expect(drawn(flights, 1e6, 500)).toEqual([['vote-request', 0.5, false]]);
    expect(drawn(flights, 1e6, 1250)).toEqual([['vote-reply', 0.25, false]]);
    expect(drawn(flights, 1e6, 2000)).toEqual([]);
  });

  it('are never ahead of the simulation', () => {
    const flights = new Flights();
    flights.update([request], 0, true);
    expect(drawn(flights, 75, 5000)).toEqual([['vote-request', 0.25, false]]);
  });

  it('stand at their true positions while time is paused', () => {
    const flights = new Flights();
    flights.update([request, reply], 0, false);
    expect(drawn(flights, 450, 0)).toEqual([['vote-reply', 0.5, false]]);
  });

  it('show no mismatch that has been repaired', () => {
    const flights = new Flights();
    flights.update(
      [false, true].map((ok, id) => ({ ...reply, kind: 'raft.append-reply', id, ok })),
      0,
      true,
    );
    expect([...flights.active.values()]).toMatchObject([{ message: { ok: true } }]);
  });

  it('do not reach a host that runs no Raft', () => {
    const flights = new Flights();
    flights.update([request], 0, true);
    expect([...flights.positions(1e6, 900, (name) => name === 'b').values()]).toEqual([{ share: 0.7, isLost: true }]);
  });

  it('stop short of the receiver when they are lost', () => {
    const flights = new Flights();
    flights.update([{ ...request, dropped: { at: 300, reason: '' } }], 0, true);
    expect(drawn(flights, 1e6, 900)).toEqual([['vote-request', 0.7, true]]);
    flights.update([], 1000, true);
    expect(drawn(flights, 2e6, 1000)).toEqual([]);
  });
});
