/**
 * A scripted student for tests of grading. It opens a graded challenge, plays moves (commands, faults, waits) and
 * records the attempt, all through the calls that the page sends to its worker.
 */

import { resolveFault } from '../../course/format/fault-text.ts';
import { type ClientsMove, joinTokens, type Move, resolveHostPlaceholders } from '../../course/format/move.ts';
import type { Challenge } from '../../course/grading/challenge.ts';
import type { ChallengeRecording, ChallengeReplay } from '../../protocol/challenge.ts';
import { ambientOrder } from '../../protocol/network-call.ts';
import { outsideCall } from '../../protocol/outside-call.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { type Call, connect } from '../saved-work/page-calls.ts';

export class Student {
  readonly call: Call;
  readonly #challenge: Challenge;
  #start: Snapshot | null = null;

  /** Students who share `call` take turns in one session, which prepares the challenge only once. */
  constructor(challenge: Challenge, call = connect()) {
    this.#challenge = challenge;
    this.call = call;
  }

  async begin(seed: number): Promise<this> {
    const { file } = await this.call({ call: 'prepare-challenge', challenge: this.#challenge, seed });
    const { failure, replay } = await this.call({ call: 'open', moment: { file } });
    if (failure !== null || replay?.match !== 'exact')
      throw new Error(`the challenge opens ${failure ?? replay?.match}`);
    this.#start = await this.snapshot();
    return this;
  }

  async snapshot(): Promise<Snapshot> {
    return (await this.call({ call: 'snapshot' })).snapshot;
  }

  async play(moves: readonly Move[]): Promise<this> {
    for (const written of moves) {
      const move = resolveHostPlaceholders(written, this.#start!);
      if (move.kind === 'wait') await this.wait(move.seconds);
      else if (move.kind === 'clients') await this.#setClients(move);
      else if (move.kind === 'request')
        void this.call({ call: 'browse', channel: 1, connect: outsideCall(move.host, move.port) });
      else if (move.kind === 'fault')
        await this.call({ call: 'fault', fault: resolveFault(move.fault, await this.snapshot()) });
      else
        await this.call({ call: 'run', host: move.host, command: await this.#withTokens(move.command), timeout: 90 });
      await this.wait(0.1);
    }
    return this;
  }

  async wait(seconds: number): Promise<this> {
    await this.call({ call: 'advance', seconds });
    return this;
  }

  /** Returns the recording of the attempt, which claims that the goals are met at the current time. */
  async record(hints = 0): Promise<ChallengeRecording> {
    const { recording } = await this.call({
      call: 'record-challenge',
      hints,
      metAt: (await this.snapshot()).now,
    });
    if (!recording) throw new Error('no challenge is being recorded');
    return recording;
  }

  async replay(recording: ChallengeRecording, withSession = false): Promise<ChallengeReplay> {
    const { replay } = await this.call({
      call: 'replay-challenge',
      challenge: this.#challenge,
      recording,
      withSession,
    });
    if (typeof replay === 'string') throw new Error(replay);
    return replay;
  }

  async #setClients({ perSecond, visitors }: ClientsMove): Promise<void> {
    const load = (await this.snapshot()).network?.loads.find(({ ambient }) => ambient);
    if (perSecond > 0) await this.call({ call: 'load-start', order: ambientOrder(perSecond, undefined, visitors) });
    else if (load) await this.call({ call: 'load-stop', id: load.id });
  }

  async #withTokens(command: string): Promise<string> {
    const host = command.includes('{{') && (await this.snapshot()).quorum?.leader;
    if (!host) return command;
    const { response } = await this.call({ call: 'request', host, request: { method: 'GET', path: '/swarm' } });
    const { JoinTokens: tokens } = response.body as { JoinTokens: Record<string, string> };
    return Object.entries(joinTokens).reduce((text, [mark, role]) => text.replaceAll(mark, tokens[role]!), command);
  }
}
