/** Leads from a task or a service to its lines in the stack file that was deployed last. */
import { t } from '@lingui/core/macro';
import { FileCode } from 'lucide-react';
import type { JSX } from 'react';
import type { Inspected } from '../../../diagnosis/why/inspected.ts';
import { retrying } from '../../../lib/retry.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { Button } from '../../components/button.tsx';

export function SourceButton({
  snapshot,
  inspected,
}: {
  snapshot: Snapshot;
  inspected: Inspected;
}): JSX.Element | null {
  const file = snapshot.commands?.file;
  const full =
    inspected.kind === 'task' ? inspected.task.serviceName : inspected.kind === 'service' && inspected.service.name;
  const name = file?.services.find((service) => `${file.stack}_${service.name}` === full)?.name;
  // `-` is standard input.
  const paths = file?.paths.filter((path) => path !== '-') ?? [];
  if (!file?.host || name === undefined || paths.length === 0) return null;
  const { host } = file;
  const show = async (): Promise<void> =>
    (await retrying(() => import('../../actions/service-lines.ts'))).showService(host, { ...file, paths }, name);
  return (
    <Button variant="quiet" size="small" icon={FileCode} className="mt-1 -ml-2" onClick={() => void show()}>
      {t`Show its lines`}
    </Button>
  );
}
