/** Asks the worker to repair a terminal's last line, when the prompt is back and there is a finding that may blame it. */
import type { Terminal } from '@xterm/xterm';
import { useEffect, useState } from 'react';
import type { LineRepair } from '../../../../protocol/line-repair.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { currentFindings, useHelpLimits } from '../../../state/findings.ts';
import { call, onCommandRun } from '../../../state/worker-client.ts';

/** Returns null while finding the mistake is the learner's task. A repair lasts until the next command. */
export function useLineRepair(terminal: Terminal, host: string): LineRepair | null {
  const [repair, setRepair] = useState<LineRepair | null>(null);
  const isWithheld = useHelpLimits(({ areHidden, isGraded }) => areHidden || isGraded);
  useEffect(() => (isWithheld ? undefined : watchRepairs(terminal, host, setRepair)), [terminal, host, isWithheld]);
  return isWithheld ? null : repair;
}

function watchRepairs(terminal: Terminal, host: string, onRepair: (repair: LineRepair | null) => void): () => void {
  /** Is replaced with each command. `findings` are those that the worker was last asked about. */
  let line = { findings: '', isAsking: false, isRepaired: false };
  const ask = async (): Promise<void> => {
    const asked = line;
    // The shell switches bracketed paste off while a command runs.
    if (asked.isAsking || asked.isRepaired || !terminal.modes.bracketedPasteMode) return;
    const findings = currentFindings()
      .map(({ id, since }) => `${id} ${since}`)
      .join();
    if (findings === asked.findings || findings === '') return;
    Object.assign(asked, { findings, isAsking: true });
    // The call fails only if the cluster has been replaced or has crashed, which the page reports itself.
    const { repair } = await call<'line-repair'>({ call: 'line-repair', host }).catch(() => ({ repair: null }));
    Object.assign(asked, { isAsking: false, isRepaired: repair !== null });
    if (asked !== line) return;
    onRepair(repair);
    void ask();
  };
  const forget = (isRepaired: boolean): void => {
    line = { findings: '', isAsking: false, isRepaired };
    onRepair(null);
  };
  const writes = terminal.onWriteParsed(() => {
    if (!terminal.modes.bracketedPasteMode) line.findings = '';
    void ask();
  });
  const stops = [
    onCommandRun(() => forget(false)),
    useCluster.subscribe(({ snapshot }, before) => snapshot?.findings !== before.snapshot?.findings && void ask()),
  ];
  void ask();
  return () => {
    forget(true);
    writes.dispose();
    for (const stop of stops) stop();
  };
}
