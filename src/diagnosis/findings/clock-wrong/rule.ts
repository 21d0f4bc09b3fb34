/** A node's clock runs at a wrong rate, or shows a wrong time. This rule reports that as a finding. */
import type { MachineView } from '../../../protocol/snapshot.ts';
import { latest } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { type FindingEntry, type FindingSet, machineSubject, type Rule } from '../rule.ts';

/** The leader waits for three heartbeats, whose periods vary. From this ratio of two clocks, one can come too late. */
const LATE_HEARTBEAT_RATIO = 2.5;

const rateOf = (machine: MachineView | undefined): number => machine?.troubles?.clockRate ?? 1;

const leaderOf = ({ history, machineNamed }: Situation): MachineView | undefined =>
  machineNamed(history.raft.lastLeadership?.leader);

const isTooSlow = (machine: MachineView | undefined, situation: Situation): boolean =>
  Boolean(machine?.nodeId) && rateOf(leaderOf(situation)) / rateOf(machine) >= LATE_HEARTBEAT_RATIO;

export const clockWrong: Rule<'clock-wrong'> = (situation) =>
  situation.faultyMachines.flatMap((machine) => {
    const { clockRate: rate = 1, clockOffset: aheadSeconds = 0 } = machine.troubles ?? {};
    // `date -s` sets whole seconds.
    if ((rate === 1 && Math.abs(aheadSeconds) < 1) || !machine.nodeId || !machine.power) return [];
    const faults = situation.history.machine(machine.name)?.faults;
    const since = latest([faults?.get('clock-rate'), rate === 1 ? faults?.get('clock-jump') : null]);
    // A fast leader or a slow node makes heartbeats seem late, so that a working node can be marked Down.
    const silences =
      rate > 1 && machine === leaderOf(situation)
        ? situation.snapshot.machines.some((other) => isTooSlow(other, situation))
        : rate < 1 && isTooSlow(machine, situation);
    return {
      severity: silences ? 'problem' : 'note',
      subject: machineSubject(machine),
      since,
      causes: [since],
      figures: { rate, aheadSeconds, silences },
    };
  });

/** Returns the wrong clock, its own or the leader's, by which a node's heartbeats come too late. */
export function silencingClock(name: string, situation: Situation, found: FindingSet): FindingEntry | undefined {
  const machine = situation.machineNamed(name);
  if (!isTooSlow(machine, situation)) return undefined;
  return [machine, leaderOf(situation)]
    .map((one) => found.get(one?.nodeId, 'clock-wrong'))
    .find((clock) => clock?.figures.silences);
}
