/**
 * Plays a lesson's moves (commands, faults, requests and waits) on a simulated cluster without a page, and evaluates a
 * step's goals meanwhile. Trials, grading and tests extend it.
 */

import { routesAt } from '../../diagnosis/requests/proxy-routes.ts';
import { ambientOrder, type ConnectCall } from '../../protocol/network-call.ts';
import { outsideCall } from '../../protocol/outside-call.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { CommandResult } from '../../sandbox/commands/command-runner.ts';
import type { Sandbox } from '../../sandbox/copy/sandbox.ts';
import { createYield } from '../../sandbox/copy/trial.ts';
import { clientTimeoutMs } from '../../sandbox/history/ambient-clients.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { resolveFault } from '../format/fault-text.ts';
import type { Step } from '../format/lesson.ts';
import { joinTokens, type Move, resolveHostPlaceholders } from '../format/move.ts';
import { type StepState, StepWatch } from '../goals/step-watch.ts';
import { connect } from './calls.ts';

/** A command gets Ctrl-C after this many virtual seconds. */
export const COMMAND_SECONDS = 90;
export const SECONDS_AFTER_MOVE = 0.1;
export const COLUMNS = 120;
/** The interval between snapshots. Goals that depend on events are exact regardless. */
const SNAPSHOT_INTERVAL = 200_000;

/** An action is not possible in this cluster, such as a fault of a host that does not exist. */
export class ImpossibleMove extends Error {}

export class MovePlayer<Simulation extends World = World> {
  readonly sandbox: Sandbox<Simulation>;
  readonly world: Simulation;
  /** The commands' output, for failure messages. */
  readonly log: string[] = [];
  protected stepWatch: StepWatch | null = null;
  protected readonly yieldIfDue: () => Promise<void>;
  #stepBegan: Snapshot | null = null;

  constructor(sandbox: Sandbox<Simulation>, yieldIfDue = createYield(sandbox.platform)) {
    this.sandbox = sandbox;
    this.world = sandbox.world;
    this.yieldIfDue = yieldIfDue;
  }

  watch(step: Step): StepState {
    this.world.takeEvents();
    this.#stepBegan = this.world.snapshot();
    this.stepWatch = new StepWatch(step, this.#stepBegan, undefined, this.world.earlier);
    return this.stepWatch.state;
  }

  /** Returns the result of a command, and null for any other action. Throws `ImpossibleMove`. */
  async play(written: Move): Promise<CommandResult | null> {
    const move = await this.resolve(written);
    if (move.kind === 'wait') await this.pass(move.seconds);
    else if (move.kind === 'clients') this.setClientRate(move.perSecond, move.visitors);
    else if (move.kind === 'request') await this.#request(move);
    else {
      const result = move.kind === 'fault' ? this.cause(move) : await this.#type(move);
      // As in the page, no time passes between moves while Raft messages are held.
      if (this.world.snapshot().raftHold) {
        this.observe();
        await this.betweenSlices();
      } else await this.pass(SECONDS_AFTER_MOVE);
      return result;
    }
    return null;
  }

  /** Plays a move. Like the page, it ignores one that is not possible. */
  async playIfPossible(move: Move): Promise<void> {
    await this.play(move).catch((error: unknown) => {
      if (!(error instanceof ImpossibleMove)) throw error;
    });
  }

  async pass(seconds: number): Promise<void> {
    const until = this.world.now + Math.round(seconds * 1e6);
    while (this.world.now < until) {
      await this.sandbox.runner.driver.advance(Math.min(until, this.world.now + SNAPSHOT_INTERVAL));
      this.observe();
      await this.betweenSlices();
    }
  }

  /** Fills in an action's roles and join tokens. */
  protected async resolve(written: Move): Promise<Move> {
    const move = resolveHostPlaceholders(written, this.#stepBegan ?? this.world.snapshot());
    if (move.kind !== 'command') return move;
    if (!this.sandbox.runner.host(move.host)) throw new ImpossibleMove(`no host named ${move.host}`);
    return { ...move, command: await this.#withTokens(move.command) };
  }

  /** A hook that is called whenever time stands still and no command runs. */
  protected betweenSlices(): Promise<void> {
    return this.yieldIfDue();
  }

  protected observe(): void {
    const events = this.world.takeEvents();
    this.stepWatch?.observe(this.world.snapshot(), events);
  }

  protected setClientRate(perSecond: number, visitors?: boolean): void {
    const { driver } = this.sandbox.runner;
    const load = this.world.snapshot().network?.loads.find(({ ambient }) => ambient);
    if (perSecond > 0)
      driver.apply({ kind: 'load-start', order: ambientOrder(perSecond, clientTimeoutMs(this.world), visitors) });
    else if (load) driver.apply({ kind: 'load-stop', id: load.id });
    driver.touch();
  }

  protected callOf({ host, port }: Extract<Move, { kind: 'request' }>): ConnectCall {
    return outsideCall(host, port, '', routesAt(this.world.snapshot(), port)[0]);
  }

  async #request(move: Extract<Move, { kind: 'request' }>): Promise<void> {
    await connect(this.sandbox, 'outside', this.callOf(move));
    this.observe();
  }

  protected cause({ fault, words }: Extract<Move, { kind: 'fault' }>): null {
    const { runner } = this.sandbox;
    const result = runner.driver.fault(resolveFault(fault, this.world.snapshot()));
    if (!result.ok) throw new ImpossibleMove(`${words}: ${result.error.message}`);
    if (fault.kind === 'machine-create') runner.machineCreated(fault.machine, fault.address);
    return null;
  }

  async #type({ host, command }: Extract<Move, { kind: 'command' }>): Promise<CommandResult> {
    const { runner, platform } = this.sandbox;
    this.stepWatch?.noteCommand(host, command);
    let isOver = false;
    const running = runner.run(host, command, COLUMNS, COMMAND_SECONDS, { isTyped: true }).finally(() => {
      isOver = true;
    });
    const watching = async (): Promise<void> => {
      let [seenAt, seenEvent] = [Number.NEGATIVE_INFINITY, 0];
      while (!isOver) {
        await platform.turn();
        // A command that polls takes several turns for each request, most of which change nothing.
        const { now, lastEventId } = this.world;
        if (!isOver && lastEventId === seenEvent && now - seenAt < SNAPSHOT_INTERVAL) continue;
        [seenAt, seenEvent] = [now, lastEventId];
        this.observe();
      }
    };
    const [result] = await Promise.all([running, watching()]);
    this.stepWatch?.noteOutput(host, `${result.screen.join('\n')}\n`);
    this.log.push(`${host}$ ${command}  (${result.exit})`, ...result.screen);
    return result;
  }

  /** Fills in the swarm's join tokens, which it gets from the leader. */
  async #withTokens(command: string): Promise<string> {
    let filled = command;
    for (const [placeholder, role] of Object.entries(joinTokens)) {
      if (!command.includes(placeholder)) continue;
      const leader = this.world.snapshot().quorum?.leader;
      if (!leader) throw new ImpossibleMove('nobody leads: there is no token');
      const tokenCommand = `docker swarm join-token -q ${role.toLowerCase()}`;
      const { screen } = await this.sandbox.runner.run(leader, tokenCommand, COLUMNS, COMMAND_SECONDS);
      filled = filled.replaceAll(placeholder, screen[0] ?? '');
    }
    return filled;
  }
}
