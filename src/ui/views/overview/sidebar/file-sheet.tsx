/** The stack file that was deployed last, as a sheet beside the live services. */
import { t } from '@lingui/core/macro';
import { EqualNot, FileText } from 'lucide-react';
import type { JSX } from 'react';
import { useCluster } from '../../../state/cluster-store.ts';
import { shortImage } from '../../parts/tile.ts';
import { fileEntries, ignoredKeys } from './file-entries.ts';

export function FileSheet(): JSX.Element {
  const file = useCluster(({ snapshot }) => snapshot?.commands?.file);
  const services = useCluster(({ snapshot }) => snapshot?.services);
  const entries = file && services ? fileEntries(file, services) : [];
  if (!file || entries.length === 0)
    return (
      <p className="rounded-card border border-dashed border-node-edge p-2 text-small text-t2">{t`No deployed file`}</p>
    );
  const names = file.paths.map((path) => (path === '-' ? 'stdin' : path.split('/').at(-1)));
  return (
    <div
      data-drawing="file"
      className="grid gap-2 rounded-tr-[20px] border border-node-edge bg-raise p-2 text-small wrap-anywhere"
    >
      <p>
        <b className="flex items-center gap-1 text-prominent">
          <FileText aria-hidden="true" size={18} className="flex-none" />
          {names.join(', ')}
        </b>
        <span className="text-t2">{t`as last deployed`}</span>
      </p>
      {entries.map(({ name, image, replicas, drift, applied }) => (
        <div key={name} className="grid">
          <code className="font-bold">{name}:</code>
          {image && <code className="pl-2 text-small">{`image: ${shortImage(image)}`}</code>}
          {replicas !== undefined && (
            <code className="pl-2 text-small">
              deploy:<b className="block pl-2 text-small">{`replicas: ${replicas}`}</b>
            </code>
          )}
          <IgnoredKeys service={name} />
          {drift && (
            <b className="mt-1 flex items-center gap-1 rounded-control bg-danger-soft p-1 text-danger ring">
              <EqualNot aria-hidden="true" size={14} className="flex-none" />
              {drift}
            </b>
          )}
          {applied && <b className="mt-1 rounded-control bg-stage p-1 text-accent ring">{applied}</b>}
        </div>
      ))}
    </div>
  );
}

function IgnoredKeys({ service }: { service: string }): JSX.Element | null {
  const commands = useCluster(({ snapshot }) => snapshot?.commands);
  const keys = commands ? ignoredKeys(commands, service) : [];
  if (keys.length === 0) return null;
  return (
    <p className="mt-1 grid rounded-control bg-danger-soft px-2 py-1 text-danger">
      <b>{t`Ignored by Swarm`}</b>
      {keys.map((key) => (
        <s key={key} className="font-mono text-small">
          {key}
        </s>
      ))}
    </p>
  );
}
