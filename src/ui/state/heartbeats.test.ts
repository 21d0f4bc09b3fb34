import { describe, expect, it } from 'vitest';
import type { MessageView } from '../../protocol/snapshot.ts';
import { HeartbeatLog } from './heartbeats.ts';

describe('the heartbeat log', () => {
  const message = (id: number, departs: number, kind: string, dropped?: string) => ({
    id,
    from: 'node1',
    to: 'node2',
    departs,
    arrives: departs + 300,
    kind,
    ...(dropped && { dropped: { at: departs + 10, reasonCode: { code: dropped } } }),
  });
  const picture = (now: number, messages: MessageView[]) => ({ now, messages });

  it('records each heartbeat once, with its outcome', () => {
    const heartbeatLog = new HeartbeatLog();
    heartbeatLog.record(picture(10, [message(1, 5, 'dispatcher.heartbeat'), message(2, 6, 'raft.heartbeat')]));
    heartbeatLog.record(
      picture(20, [message(1, 5, 'dispatcher.heartbeat', 'packet-loss'), message(3, 15, 'dispatcher.heartbeat')]),
    );
    expect(heartbeatLog.heartbeats.map(({ at, isLost }) => [at, isLost])).toEqual([
      [5, true],
      [15, false],
    ]);
  });
});
