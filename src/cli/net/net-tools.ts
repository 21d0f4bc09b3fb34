/** Programs of a host's shell that use or show the network, by name. */
import { clientNamed } from '../../lib/clients/catalogue.ts';
import { clientNames } from '../../lib/clients/names.ts';
import type { Program } from '../../shell/process.ts';
import { brctl } from './brctl.ts';
import { ifconfig } from './ifconfig.ts';
import { ip } from './ip.ts';
import { ipvsadm, nsenter } from './namespaces.ts';
import { clientAsProgram } from './run-client.ts';
import { withUnixSocket } from './unix-socket.ts';

export const netTools: readonly (readonly [string, Program])[] = [
  ...clientNames.map((name) => {
    const program = clientAsProgram(clientNamed(name)!);
    return [name, name === 'curl' ? withUnixSocket(program) : program] as const;
  }),
  ['brctl', brctl],
  ['ifconfig', ifconfig],
  ['ip', ip],
  ['ipvsadm', ipvsadm],
  ['nsenter', nsenter],
];
