/** A script's `visitors(...)`. */
import { quoted } from '../protocol/fault-checks.ts';
import { ambientOrder, DEFAULT_CLIENT_RATE } from '../protocol/network-call.ts';
import { hasVisitors } from '../protocol/visitors.ts';
import type { ScriptingPort } from './scripting.ts';

export async function switchVisitors({ call }: ScriptingPort, isOn: unknown): Promise<void> {
  if (typeof isOn !== 'boolean') throw new TypeError(`visitors: give true or false, not ${quoted(isOn)}`);
  const { visitors, network } = (await call({ call: 'snapshot' })).snapshot;
  if (isOn ? visitors?.mode === 'visiting' : !hasVisitors(visitors)) return;
  const load = network?.loads.find(({ ambient, running }) => ambient && running);
  const order = ambientOrder(load?.perSecond ?? DEFAULT_CLIENT_RATE, undefined, isOn);
  const { id } = await call({ call: 'load-start', order });
  if (!isOn && !load) await call({ call: 'load-stop', id });
}
