/** Looks names up in a host's `/etc/hosts`, which lives with the shell's files and is unknown to the engine. */
import type { HostContext } from '../process.ts';

/** Returns the IPv4 address that the user has entered for a name, or null. The network knows the two initial entries itself. */
export function addressInHostsFile(
  { files, name: own }: Pick<HostContext, 'files' | 'name'>,
  name: string,
): string | null {
  const key = name.toLowerCase();
  if (key === 'localhost' || key === own.toLowerCase()) return null;
  for (const line of (files.read('/etc/hosts') ?? '').toLowerCase().split('\n')) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (names.includes(key) && /^\d{1,3}(\.\d{1,3}){3}$/.test(address)) return address;
  }
  return null;
}
