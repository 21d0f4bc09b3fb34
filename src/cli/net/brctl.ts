/**
 * `brctl show` and `brctl delbr`. The output follows bridge-utils.
 * Simplified: a bridge's ports are not listed, and it can be deleted without being set down first.
 */
import type { InterfaceInfo } from '../../protocol/network-call.ts';
import type { Program } from '../../shell/process.ts';
import { deleteLink, refuse } from './ip-changes.ts';

export const brctl: Program = async (process) => {
  const [verb, ...names] = process.args;
  const bridges = process.host.network.facts().interfaces.filter(({ bridge }) => bridge);
  if (verb !== 'show' && (verb !== 'delbr' || names.length !== 1))
    return refuse(process, 'brctl: only "show [BRIDGE...]" and "delbr BRIDGE" are modelled here', 1);
  const missing = names.find((name) => !bridges.some((bridge) => bridge.name === name));
  if (verb === 'delbr')
    return missing === undefined
      ? deleteLink(process, names)
      : refuse(process, `bridge ${missing} doesn't exist; can't delete it`, 1);
  if (missing !== undefined) return refuse(process, `bridge ${missing} does not exist!`, 1);
  const shown = bridges.filter(({ name }) => names.length === 0 || names.includes(name));
  process.stdout.write(`bridge name\tbridge id\t\tSTP enabled\tinterfaces\n${shown.map(row).join('')}`);
  return 0;
};

function row({ name, mac }: InterfaceInfo): string {
  return `${name}\t\t8000.${mac.replaceAll(':', '')}\tno\t\t\n`;
}
