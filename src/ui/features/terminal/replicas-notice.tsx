/** Explains why the REPLICAS column of `docker service ls` differs from the view. The output stays Docker's own. */
import { type JSX, useEffect, useState } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { useHelpLimits } from '../../state/findings.ts';
import { dockerReplicas, replicasMismatchText } from '../../state/service-status.ts';
import { onCommandRun, onTerminalOutput } from '../../state/worker-client.ts';

const LISTS_SERVICES = /\bdocker\s+(service\s+(ls|list)|stack\s+services)\b/;
const REPLICAS_ROW = /(\S+) +(?:replicated|global) +(\d+\/\d+)/g;

export function ReplicasNotice({ host }: { host: string }): JSX.Element | null {
  // The REPLICAS value that the last command printed for each service, such as `{ web: "3/3" }`.
  const [printed, setPrinted] = useState<Record<string, string> | null>(null);
  useEffect(() => {
    let isListing = false;
    const stopCommands = onCommandRun((commandHost, line) => {
      isListing = commandHost === host && LISTS_SERVICES.test(line);
      setPrinted(null);
    });
    const stopOutput = onTerminalOutput((commandHost, output) => {
      const rows =
        isListing && commandHost === host ? [...output.matchAll(REPLICAS_ROW)].map((row) => row.slice(1)) : [];
      if (rows.length > 0) setPrinted((before) => ({ ...before, ...Object.fromEntries(rows) }));
    });
    // Any key dismisses the notice, because it would cover a long command.
    const dismiss = (): void => setPrinted(null);
    addEventListener('keydown', dismiss, true);
    return () => {
      stopCommands();
      stopOutput();
      removeEventListener('keydown', dismiss, true);
    };
  }, [host]);
  const isGraded = useHelpLimits((state) => state.isGraded);
  const remark = useCluster(({ snapshot, withheld, terminalWaits }) => {
    // The remark could give away the answer to an exercise, and a waiting command has its own notice here.
    if (!printed || !snapshot || withheld || isGraded || terminalWaits[host]) return undefined;
    // Only services whose printed value is still up to date get a remark.
    const current = snapshot.services.filter((service) => printed[service.name] === dockerReplicas(snapshot, service));
    return current.map((service) => replicasMismatchText(snapshot, service)).find(Boolean);
  });
  return remark ? <p className="rounded-control border border-line2 bg-card px-3 text-small">{remark}</p> : null;
}
