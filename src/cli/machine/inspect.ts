/** `docker-machine inspect` prints a machine's configuration as JSON or through a template. */
import { fromJson } from '../../lib/go-template/go-value.ts';
import { createTemplate } from '../../lib/go-template/template.ts';
import type { Machine } from '../../shell/process.ts';
import type { MachineCall } from './machine-call.ts';

export function inspect(machine: Machine, call: MachineCall): number {
  const { options, process } = call;
  const info = machineInfo(machine, `${process.env.get('HOME') ?? ''}/.docker/machine`);
  const format = options.value('f');
  if (format === null) return call.out(JSON.stringify(info, null, 4));
  const parsed = createTemplate(format);
  if (!parsed.ok) return call.fail(`Template parsing error: ${parsed.message}`);
  const done = parsed.template.execute(fromJson(info));
  return done.ok ? call.out(done.text) : call.fail(done.message);
}

function machineInfo({ name, address }: Machine, store: string) {
  return {
    ConfigVersion: 3,
    Driver: {
      IPAddress: address,
      MachineName: name,
      SSHUser: 'docker',
      SSHPort: 22,
      SSHKeyPath: `${store}/machines/${name}/id_rsa`,
      StorePath: store,
      SwarmMaster: false,
      SwarmHost: '',
      SwarmDiscovery: '',
    },
    DriverName: 'virtualbox',
    HostOptions: {
      Driver: '',
      Memory: 0,
      Disk: 0,
      EngineOptions: {
        ArbitraryFlags: [],
        Dns: null,
        InsecureRegistry: [],
        Labels: [],
        RegistryMirror: [],
        TlsVerify: true,
      },
      AuthOptions: {
        CertDir: `${store}/certs`,
        CaCertPath: `${store}/certs/ca.pem`,
        ServerCertPath: `${store}/machines/${name}/server.pem`,
        ServerKeyPath: `${store}/machines/${name}/server-key.pem`,
        ClientKeyPath: `${store}/certs/key.pem`,
        ClientCertPath: `${store}/certs/cert.pem`,
        StorePath: `${store}/machines/${name}`,
      },
    },
    Name: name,
  };
}
