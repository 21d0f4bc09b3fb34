/** Plays a scene, a scripted demo for a talk, as the presenter does. Returns each step's snapshots and events. */
import { expect } from 'vitest';
import { resolveFault } from '../../course/format/fault-text.ts';
import { type Move, parseMove, resolveHostPlaceholders } from '../../course/format/move.ts';
import { type Scene, sceneMoves } from '../../course/talks/scene.ts';
import { createCluster } from '../../images/clusters.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import { ambientOrder } from '../../protocol/network-call.ts';
import { outsideCall } from '../../protocol/outside-call.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { type CommandResult, CommandRunner } from '../../sandbox/commands/command-runner.ts';
import { WorldDriver } from '../../sandbox/simulation/world-driver.ts';

export interface PlayedStep {
  scene: Scene;
  index: number;
  before: Snapshot;
  after: Snapshot;
  /** The state every `SAMPLE_INTERVAL` and at the end of each wait. The first step also has those of the setup. */
  during: Snapshot[];
  events: TraceEvent[];
  /** The step's last command, if it has ended. */
  command?: CommandResult;
}

const SAMPLE_INTERVAL = 100_000;
const COLUMNS = 300;
const SETUP_LIMIT_SECONDS = 60;

export async function playScene(scene: Scene): Promise<PlayedStep[]> {
  const world = createCluster(scene.start);
  const driver = new WorldDriver(world, { turn: () => new Promise((resolve) => void setImmediate(resolve)) });
  const runner = new CommandRunner(driver, scene.start.hosts, scene.start.files);
  let during: Snapshot[] = [];
  let command: CommandResult | undefined;
  const play = async (move: Move): Promise<void> => {
    if (move.kind === 'fault') expect(driver.fault(resolveFault(move.fault, world.snapshot()))).toEqual({ ok: true });
    else if (move.kind === 'clients') world.startLoad(ambientOrder(move.perSecond, undefined, move.visitors));
    else if (move.kind === 'request') driver.network('outside').connect(outsideCall(move.host, move.port));
    else if (move.kind === 'command') {
      const index = steps.length;
      command = undefined;
      void runner.start(move.host, move.command, COLUMNS)!.ended.then((result) => {
        // Ignores a command that ends during a later step.
        if (index === steps.length) command = result;
      });
    } else
      for (const until = world.now + Math.round(move.seconds * 1e6); world.now < until;) {
        await driver.advance(Math.min(until, world.now + SAMPLE_INTERVAL));
        during.push(world.snapshot());
      }
  };
  const steps: PlayedStep[] = [];
  for (const text of scene.setup ?? []) {
    const move = resolveHostPlaceholders(parseMove(text), world.snapshot());
    if (move.kind !== 'command') await play(move);
    else expect(await runner.run(move.host, move.command, COLUMNS, SETUP_LIMIT_SECONDS)).toMatchObject({ exit: 0 });
  }
  for (const [index, step] of scene.steps.entries()) {
    world.takeEvents();
    const before = world.snapshot();
    for (const move of sceneMoves(step)) await play(resolveHostPlaceholders(move, before));
    steps.push({ scene, index, before, after: world.snapshot(), during, events: world.takeEvents(), command });
    during = [];
    command = undefined;
  }
  return steps;
}
