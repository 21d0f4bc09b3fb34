/** Grades the waiting result files one by one while the class results are open, and pauses the cluster meanwhile. */
import { t } from '@lingui/core/macro';
import { useEffect } from 'react';
import type { ReplayChallenge } from '../../../../course/grading/grade.ts';
import { gradeFile } from '../../../../course/grading/roster.ts';
import { setPlaying } from '../../../actions/time-control.ts';
import { requestedPlayback, useCluster } from '../../../state/cluster-store.ts';
import { call } from '../../../state/worker-client.ts';
import { addGraded, failGrading, useClassResults } from './results-store.ts';

export function useGrading(): void {
  useEffect(pauseCluster, []);
  const scheme = useClassResults(({ copy }) => copy?.scheme);
  const next = useClassResults(({ results, graded, isStopped }) => (isStopped ? undefined : results[graded.length]));
  useEffect(() => {
    if (!scheme || !next) return;
    const controller = new AbortController();
    const { signal } = controller;
    const replay: ReplayChallenge = async (challenge, recording) => {
      signal.throwIfAborted();
      return (await call({ call: 'replay-challenge', challenge, recording })).replay;
    };
    // The store changes before React cleans up, so the outcome is checked against the store.
    const isStillCurrent = (): boolean => {
      const { copy, results, graded } = useClassResults.getState();
      return !signal.aborted && copy?.scheme === scheme && results[graded.length] === next;
    };
    gradeFile(scheme, next.file, next.text, replay).then(
      (outcome) => {
        if (isStillCurrent()) addGraded(outcome);
      },
      (error: Error) => {
        if (isStillCurrent()) failGrading(t`Grading stopped at ${next.file}: ${error.message}`);
      },
    );
    return () => controller.abort();
  }, [scheme, next]);
}

/** Pauses the cluster. Returns a function that resumes it, if it was running and has not been replaced. */
function pauseCluster(): () => void {
  const before = useCluster.getState();
  setPlaying(false);
  return () => {
    if (requestedPlayback(before).playing && useCluster.getState().sessionNumber === before.sessionNumber)
      setPlaying(true);
  };
}
