// @module-tag slow
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { restoreWorld, type World } from '../../../sandbox/simulation/world.ts';
import { socketRows } from '../../../ui/features/inspector/socket-rows.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { curl, deployProgram, LISTEN, OWN_PROGRAM_START } from '../../fixtures/ui/own-program.ts';

/** Returns the rows of the task's details, by their names. */
function detailsOf(world: World, service: string): Record<string, string> {
  const { machine, containerId } = world.snapshot().tasks.find(({ serviceName }) => serviceName === service)!;
  const rows = socketRows(world.socketsOf(machine!, containerId!)!);
  return Object.fromEntries(rows.map(({ name, values }) => [name, values.map(({ text }) => text).join('; ')]));
}

test("a task's details follow its sockets, and looking changes nothing", async () => {
  const { player } = await CaptionReader.of(scenarioNamed(OWN_PROGRAM_START)!);
  const play = async (...moves: string[]): Promise<void> => {
    for (const move of moves) await player.play(parseMove(move));
  };
  const program = [
    "const Redis = require('ioredis'), db = new Redis('redis://db'); new Redis().on('error', () => {});",
    "app.get('/', async (_, response) => response.json(await db.incr('n')));",
    LISTEN,
  ];
  await play(...deployProgram(program, { db: 'redis:7' }), curl(), 'wait 5');
  const before = detailsOf(player.world, 'shop');
  expect(before).toEqual({
    'Listens on': 'Port 3000, every address',
    Connections: '1 to db.1, idle for 5 s',
    Attempts: expect.stringMatching(/^localhost:6379 failed \d+ times, last \d s ago \(Connection refused\)$/),
  });
  expect(detailsOf(player.world, 'db').Connections).toBe('1 from shop.1, idle for 5 s');
  const checkpoint = player.world.checkpoint();

  await play('!power-off node2', curl(), 'node1: curl -s -m 30 node1:8080 &', 'wait 1');
  expect(detailsOf(player.world, 'shop')).toMatchObject({
    Connections: expect.stringMatching(/^1 to db\.1, other end gone, resends in \d s$/),
    Unanswered: '1 request, for 1 s; 1 client gave up 1 s ago',
  });

  const [watched, unwatched] = [restoreWorld(checkpoint), restoreWorld(checkpoint)];
  expect(detailsOf(watched, 'shop')).toEqual(before);
  for (const world of [watched, unwatched]) world.advance(world.now + 10e6);
  expect(watched.eventHash).toBe(unwatched.eventHash);
});
