/** Sends one real request to a published port, and keeps the step of its trace that the view shows. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import type { ConnectCall } from '../../../protocol/network-call.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { shownTerminal } from '../../actions/effects.ts';
import { openRequest } from '../../state/client-requests.ts';
import { onNewSession, useCluster, wantedTime } from '../../state/cluster-store.ts';
import { printNote } from '../../state/terminal-sessions.ts';
import { call } from '../../state/worker-client.ts';
import { type Stepping, steppingFrom } from '../canvas/stepping.ts';
import { takesVotes, type WorkloadInfo } from './workloads.ts';

/** A published TCP port. */
export interface Entrance {
  readonly workload: WorkloadInfo;
  readonly port: number;
  /** Only the nodes that run the workload accept it. */
  readonly isHostMode: boolean;
  readonly takesVotes: boolean;
}

export type Following =
  | { readonly phase: 'sending' }
  | { readonly phase: 'refused'; readonly message: string }
  | { readonly phase: 'walking'; readonly flow: number; readonly isVote: boolean; readonly stepping: Stepping };

export const useFollowing = create<{ following: Following | null }>()(() => ({ following: null }));

/** Steps follow each other at a reading pace, until the user picks one. */
const STEP_MS = { reading: 3500, picked: Number.POSITIVE_INFINITY } as const;
/** Longer than the time for which the example applications wait for their own back ends. */
const TIMEOUT_MS = 8000;
/** While time is paused, it is advanced in these steps until the answer is there, and then once more for what follows it. */
const STEP_SECONDS = 0.25;
const AFTERMATH_SECONDS = 1.25;

export function entrancesOf(workloads: readonly WorkloadInfo[]): Entrance[] {
  return workloads.flatMap((workload) =>
    workload.ports
      .filter(({ protocol }) => protocol === 'tcp')
      .map(({ published, mode }) => ({
        workload,
        port: published,
        isHostMode: mode === 'host',
        takesVotes: takesVotes(workload),
      })),
  );
}

let votesCast = 0;

export async function followRequest(entrance: Entrance): Promise<void> {
  const { snapshot } = useCluster.getState();
  const host = snapshot && hostFor(entrance, snapshot);
  if (!host) return show({ phase: 'refused', message: closedText(entrance) });
  const { port, takesVotes: isVote } = entrance;
  const body = isVote ? `vote=${votesCast++ % 2 === 0 ? 'a' : 'b'}` : '';
  const headers: Record<string, string> = body ? { 'Content-Type': 'application/x-www-form-urlencoded' } : {};
  const connect: ConnectCall = {
    kind: 'connect',
    target: { host, port, protocol: 'tcp' },
    request: { protocol: 'http', method: body ? 'POST' : 'GET', path: '/', host, headers, body },
    timeoutMs: TIMEOUT_MS,
  };
  const command = `curl ${body ? `-d ${body} ` : ''}http://${host}:${port}/`;
  printNote(shownTerminal(), t`A client outside the cluster runs: ${command}`);
  const sending: Following = { phase: 'sending' };
  const isCurrent = (): boolean => useFollowing.getState().following === sending;
  show(sending);
  try {
    const result = await withTimePassing(openRequest(connect).result, isCurrent);
    const { now } = await call<'moment'>({ call: 'moment' });
    const stepping = steppingFrom(0, STEP_MS.reading, now);
    if (isCurrent()) show(result && { phase: 'walking', flow: result.flow, isVote, stepping });
  } catch (error) {
    if (isCurrent()) show({ phase: 'refused', message: error instanceof Error ? error.message : String(error) });
  }
}

/** A request cannot travel while time stands still, so a paused cluster is advanced just as far as the request needs. */
async function withTimePassing<Result>(pending: Promise<Result>, isWanted: () => boolean): Promise<Result> {
  let isSettled = false;
  const mustAdvance = (): boolean => isWanted() && !wantedTime(useCluster.getState()).playing;
  const advance = async (): Promise<void> => {
    while (!isSettled && mustAdvance()) await call<'advance'>({ call: 'advance', seconds: STEP_SECONDS });
    if (isSettled && mustAdvance()) await call<'advance'>({ call: 'advance', seconds: AFTERMATH_SECONDS });
  };
  const settle = (): void => {
    isSettled = true;
  };
  const [result] = await Promise.all([pending.finally(settle), advance()]);
  return result;
}

function closedText({ workload: { name }, isHostMode }: Entrance): string {
  return isHostMode
    ? t`In host mode, the port is open only where ${name} runs, and it runs on no working node.`
    : t`No working node is in the swarm.`;
}

function hostFor({ workload, isHostMode }: Entrance, { machines }: Snapshot): string | undefined {
  const up = machines.filter(({ power, cable, daemon }) => power && cable && daemon === 'running');
  return up.find(({ name, swarm }) => (isHostMode ? workload.nodes.includes(name) : swarm === 'active'))?.name;
}

function show(following: Following | null): void {
  useFollowing.setState({ following });
}

export function walkFrom(flow: number, step: number, isVote: boolean): void {
  show({ phase: 'walking', flow, isVote, stepping: steppingFrom(step, STEP_MS.picked) });
}

export function stopFollowing(): void {
  show(null);
}

onNewSession(() => stopFollowing());
