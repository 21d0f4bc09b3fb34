/** Lists and exports the calls between services that the import has inferred, each with its source and a switch. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { type JSX, useState } from 'react';
import type { InferredCall } from '../../../protocol/inferred-call.ts';
import { describeSource, exportBlocks, switchCommand } from '../../../stacks/report/inferred-calls.ts';
import { runEffect } from '../../actions/effects.ts';
import { Alert } from '../../components/alert.tsx';
import { Button } from '../../components/button.tsx';
import { downloadText } from '../../components/download.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { Group } from './assumption-list.tsx';

export function InferredCallList({ isOpen }: { isOpen: boolean }): JSX.Element | null {
  const calls = useCluster((state) => state.snapshot?.inferredCalls) ?? [];
  const services = useCluster((state) => state.snapshot?.services) ?? [];
  const [failure, setFailure] = useState('');
  if (calls.length === 0) return null;
  const serviceOf = (id: string) => services.find((service) => service.id === id);
  const stacks = [...new Set(calls.flatMap(({ from }) => serviceOf(from)?.stack ?? []))];
  const toggle = async (call: InferredCall): Promise<void> => {
    const command = switchCommand(call, !call.isOff, { services });
    const { exit, output } = await runEffect({ type: 'command', host: null, command });
    setFailure(exit === 0 ? '' : output);
  };
  return (
    <Group name={t`Inferred calls`} count={calls.length} hint={t`A switch takes effect at once.`} isOpen={isOpen}>
      {calls.map((call) => {
        const [from = call.from, to = call.to] = [call.from, call.to].map((id) => serviceOf(id)?.name);
        return (
          <li key={`${call.from} ${call.to} ${call.port}`}>
            <label className="flex items-center gap-2 py-1 text-small wrap-anywhere phone:min-h-11">
              <input
                type="checkbox"
                role="switch"
                aria-checked={!call.isOff}
                checked={!call.isOff}
                onChange={() => void toggle(call)}
              />
              <span>
                {t`${from} calls ${to}.`} <span className="text-t2">{describeSource(call)}</span>
              </span>
            </label>
          </li>
        );
      })}
      <li className="flex flex-wrap items-center gap-2 pt-1">
        {stacks.map((stack) => (
          <Button key={stack} icon={Download} onClick={() => exportCalls(stack)}>
            {stacks.length > 1 ? t`Export ${stack}` : t`Export as x-swarmscope blocks`}
          </Button>
        ))}
        <Alert message={failure} className="text-danger" />
      </li>
    </Group>
  );
}

function exportCalls(stack: string): void {
  const { snapshot, start } = useCluster.getState();
  const path = start?.imported?.name === stack ? start.imported.stackFiles[0] : undefined;
  const version = /^version:\s*["']?([\d.]+)/m.exec(start?.files?.[path ?? ''] ?? '')?.[1];
  if (snapshot) downloadText(`${stack}.swarmscope.yml`, exportBlocks(snapshot, stack, version), 'application/yaml');
}
