// @module-tag slow
/** Under random faults, the claims of the inspector and of the Raft view hold for the hosts and containers as they really are. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { Rng } from '../../../course/incidents/rng.ts';
import type { MachineView } from '../../../protocol/snapshot.ts';
import { managersOf } from '../../../ui/views/raft/managers.ts';
import { raftStatus } from '../../../ui/views/raft/status-text.ts';
import { LessonPlayer } from '../../fixtures/lesson-player.ts';
import { readInspector } from '../../fixtures/ui/inspector-reader.ts';

type Reader = ReturnType<typeof readInspector>;

/** `HOST` stands for a random node. */
const ON_HOST = ['swarm leave --force', 'kill $(docker ps -q)', 'pause $(docker ps -q)'];
const ON_MANAGER = [
  'node rm -f HOST',
  'node demote HOST',
  'node update --availability drain HOST',
  'service update -d --image ngnix web',
  'service update -d --constraint-add node.hostname==HOST web',
  'service rollback -d web',
  'service scale -d web=2',
  'service create -d --name agent --mode global nginx',
];

/** Returns the faults and repairs that the host accepts in its state. */
function faultsOf({ power, cable, daemon, troubles }: MachineView): string[] {
  const network = [cable ? 'cable-cut' : 'cable-mend', 'partition', 'links-mend'];
  if (!power) return ['power-on', 'power-on', ...network];
  if (troubles?.paused) return ['power-off', 'daemon-resume', ...network];
  const ofDaemon = { running: ['daemon-stop', 'daemon-pause'], stopped: ['daemon-start'], starting: [] }[daemon];
  return ['power-off', 'power-off', ...ofDaemon, ...network];
}

function randomMove(rng: Rng, { snapshot: { machines, quorum } }: Reader): string {
  const host = rng.pick(machines);
  const kind = rng.below(6);
  const shell = kind === 0 ? host : kind <= 2 && machines.find(({ name }) => name === quorum?.leader);
  if (!shell || !faultsOf(shell).includes('daemon-stop')) return `!${rng.pick(faultsOf(host))} ${host.name}`;
  return `${shell.name}: docker ${rng.pick(kind === 0 ? ON_HOST : ON_MANAGER).replace('HOST', host.name)} || true`;
}

async function falseClaims({ snapshot, events, status, asks, why, sentence }: Reader): Promise<string[]> {
  const claims: [text: string, holds: boolean][] = [];
  const containers = snapshot.machines.flatMap((host) => (host.power ? host.containers : []));
  for (const { id, err, state } of snapshot.tasks) {
    const ref = `task:${id}` as const;
    const container = containers.find(({ taskId }) => taskId === id)?.state;
    const [question = ''] = asks(ref);
    const answer = question && (await why(ref));
    if (status(ref).startsWith('Running on')) claims.push([status(ref), container === 'running']);
    if (/^Why was .* shut down|not been replaced|still listed/.test(question))
      claims.push([answer, container !== 'running']);
    if (state === 'pending' && err && /assigned|Pending| on node\d+\?/.test(question))
      claims.push([answer, answer.includes(err)]);
    const decision = events.findLast(({ kind, objects }) => kind === 'scheduler.decision' && objects.includes(ref));
    if (decision && asks(ref).some((one) => / on node\d+\?/.test(one))) {
      const placement = await why(ref, / on node\d+\?/);
      claims.push([placement, placement.includes(sentence(decision))]);
    }
    if (/marked \S+ as Down/.test(answer)) claims.push([answer, /You |asked to (leave|update the node)/.test(answer)]);
  }
  for (const { name, raft, power, troubles, swarm } of snapshot.machines) {
    const ref = `machine:${name}` as const;
    const questions = asks(ref);
    if (questions.includes(`Why is ${name} the leader?`))
      claims.push([`${name} leads`, power && !troubles?.paused && raft?.role === 'leader']);
    if (!questions.includes(`Why is ${name} Down?`)) continue;
    const answer = await why(ref, /Down/);
    const cause = swarm === 'inactive' || power ? /You |asked to (leave|update the node)/ : `You powered off ${name}`;
    claims.push([answer, answer.search(cause) >= 0]);
  }
  if (snapshot.quorum) {
    const { text, tally } = raftStatus(managersOf(snapshot), snapshot, snapshot.now);
    const isRunning = (name: string) => snapshot.machines.some((host) => host.name === name && host.power && host.raft);
    if (/in contact|running/.test(text))
      claims.push([text, tally.yes.every(isRunning) && tally.yes.length + tally.no.length === tally.members.length]);
  }
  return claims.filter(([, holds]) => !holds).map(([text]) => text);
}

test.each(Array.from({ length: 12 }, (_, index) => index + 1))('seed %i', async (seed) => {
  const rng = new Rng(seed);
  const player = await LessonPlayer.begin({ start: scenarioNamed('first-swarm') });
  const moves: string[] = [];
  let reader = readInspector(player.world);
  for (let step = 0; step < 6; step++) {
    moves.push(randomMove(rng, reader), `wait ${rng.pick([1, 4, 12, 35])}`);
    for (const move of moves.slice(-2)) await player.play(parseMove(move));
    reader = readInspector(player.world);
    expect(await falseClaims(reader), moves.join(' ;; ')).toEqual([]);
  }
});
