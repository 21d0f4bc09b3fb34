/** The commands generated from `docker ... inspect` output recreate a swarm with the same specs. */
import { expect, test } from 'vitest';
import { requestCommand } from '../../../stacks/recreate/request-command.ts';
import {
  fromBase64,
  objectCommands,
  quoted,
  type SwarmObjects,
  wholeScript,
} from '../../../stacks/recreate/swarm-commands.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';

const noObjects = (): SwarmObjects => ({ nodes: [], networks: [], configs: [], secrets: [], services: [] });

async function inspected(world: ShellWorld): Promise<SwarmObjects> {
  const facts = noObjects();
  const kinds = [
    ['node', 'docker node inspect $(docker node ls -q)'],
    ['network', 'docker network inspect $(docker network ls -q --filter driver=overlay)'],
    ['config', 'docker config inspect $(docker config ls -q)'],
    ['secret', 'docker secret inspect $(docker secret ls -q)'],
    ['service', 'docker service inspect $(docker service ls -q)'],
  ] as const;
  for (const [kind, command] of kinds) {
    const output = await world.run('node1', `${command} > out.json; true`);
    expect(output).toBe('');
    facts[`${kind}s`] = JSON.parse(world.text('node1', 'out.json'));
  }
  return facts;
}

/** Ids differ between swarms. */
const specsOf = ({ services }: SwarmObjects): string =>
  JSON.stringify(
    services.map(({ Spec }) => Spec).sort((a, b) => String(a.Name).localeCompare(String(b.Name))),
    null,
    1,
  ).replace(/"(Target|ConfigID|SecretID)": "[a-z0-9]{25}"/g, '"$1": "id"');

const commands = [
  'docker node update --label-add zone=a --availability drain node3',
  'docker network create -d overlay --attachable --subnet 10.9.0.0/24 back',
  'docker network create -d overlay --internal front',
  'printf "it\'s \\$HOME" | docker config create conf -',
  'printf x | docker secret create key -',
  `docker service create -d --name api --replicas 2 -p 80:80 -p published=81,target=82,mode=host --network name=back,alias=db --network front
   --env 'A=b c' --env "Q=it's" --constraint node.role==worker --placement-pref spread=node.labels.zone --limit-memory 64M --reserve-cpu .1
   --update-parallelism 2 --update-delay 5s --update-order start-first --update-failure-action rollback --restart-condition on-failure
   --mount type=volume,source=v,target=/x --config source=conf,target=/c --secret key --health-cmd 'curl x' --health-interval 5s
   --label a=b --container-label c=d --hostname h --user u --stop-grace-period 3s --rollback-monitor 3s nginx:1.26 sleep 5`,
  'docker service create -d --name agent --mode global --endpoint-mode dnsrr --network back --restart-max-attempts 3 redis:7',
  `docker service create -d --name tuned --sysctl net.core.somaxconn=99 --ulimit nofile=10:20 --host db:10.0.0.9 --host six:::1
   --cap-add NET_ADMIN --cap-drop ALL --log-driver json-file --log-opt max-size=1m --generic-resource gpu=2 --credential-spec file://a.json
   --network name=back,driver-opt=a=b --secret source=key,uid=5,gid=6,mode=0400 --mount type=tmpfs,target=/t,tmpfs-size=1m,tmpfs-mode=1770
   --mount 'source=nfs,target=/n,volume-nocopy,volume-label=a=b,volume-driver=local,volume-opt=type=nfs,"volume-opt=o=addr=10.0.0.9,rw"'
   --mount 'type=bind,source=/etc,"target=/a,b",bind-propagation=rslave,bind-recursive=disabled,consistency=cached' nginx:1.26`,
  'docker service create -d --name once --mode replicated-job --replicas 3 --max-concurrent 2 busybox:1.36 echo hi',
].map((command) => command.replace(/\n\s+/g, ' '));

test('the commands generated from inspect output recreate the swarm', async () => {
  const first = new ShellWorld({ machines: 3, managers: 1 });
  for (const command of commands) await first.all('node1', command);
  const facts = await inspected(first);
  const second = new ShellWorld({ machines: 3, managers: 1, seed: 2 });
  for (const command of objectCommands(facts))
    expect(await second.run('node1', command), command).not.toMatch(/exit \d/);
  const again = await inspected(second);
  expect(specsOf(again)).toBe(specsOf(facts));
  expect(fromBase64(again.configs[0].Spec.Data)).toBe("it's $HOME");
  const settingsOf = ({ configs, networks, nodes }) => [
    configs.map(({ Spec }) => Spec),
    networks.map(({ Name, Attachable, Internal, Options, IPAM }) => [
      Name,
      Attachable,
      Internal,
      Options?.encrypted,
      IPAM,
    ]),
    nodes.map(({ Description, Spec, Status, ManagerStatus }) => [Description.Hostname, Spec, Status, ManagerStatus]),
  ];
  expect(settingsOf(again)).toEqual(settingsOf(facts));
});

test('the command for an update leads to the same spec', async () => {
  const world = new ShellWorld({ machines: 1, managers: 1 });
  const specOf = async (name: string) => JSON.parse(await world.run('node1', `docker service inspect ${name}`))[0].Spec;
  const flagsOf = (n: number) =>
    `--sysctl s${n}=1 --ulimit ${n === 1 ? 'nofile' : 'nproc'}=5 --host h:10.0.0.${n} --group g${n} --dns 10.0.0.${n} ` +
    `--generic-resource r${n}=1 --log-driver json-file --log-opt max-size=1m --log-opt max-file=${n}`;
  await world.all('node1', `docker service create -d --name a ${flagsOf(1)} --cap-add KILL --cap-drop CHOWN nginx`);
  await world.all('node1', `docker service create -d --name b ${flagsOf(2)} --cap-add CHOWN nginx`);
  const [old, wanted] = [await specOf('a'), await specOf('b')];
  const request = { method: 'POST', path: '/services/a/update', body: { ...wanted, Name: 'a' } };
  await world.all('node1', requestCommand(request, { directory: [], specAt: () => old }));
  expect((await specOf('a')).TaskTemplate).toEqual(wanted.TaskTemplate);
});

test('the script names the setting that no flag gives', () => {
  const Spec = { Name: 'shell', Mode: {}, TaskTemplate: { ContainerSpec: { OpenStdin: true } } };
  expect(wholeScript({ ...noObjects(), services: [{ Spec }] }, 'test')).toMatch(/^# .*stdin_open.* shell/m);
});

test('the script first sets up a swarm of real machines', async () => {
  const facts = noObjects();
  const node = (name: string, role: string, availability: string) => ({
    ID: name,
    Description: { Hostname: name },
    Spec: { Role: role, Availability: availability },
    Status: { State: 'ready', Addr: '10.1.1.1' },
  });
  facts.nodes = [node('big-one', 'manager', 'active'), node('helper', 'worker', 'drain')];
  expect(wholeScript(facts, 'test')).toContain('docker swarm init --advertise-addr 10.1.1.1');
  expect(wholeScript(facts, 'test')).toContain('docker node update --availability drain helper');
});

test.each([
  ['a service without a name', 'services', { Spec: { TaskTemplate: {} } }],
  ['a service whose name is a command', 'services', { Spec: { Name: 'a; rm -rf /', TaskTemplate: {} } }],
  [
    'a node that is called otherwise than docker lets it',
    'nodes',
    { Description: { Hostname: '<img src=x onerror=alert(1)>' } },
  ],
])('%s is left out', (_, kind, value) => {
  expect(wholeScript({ ...noObjects(), [kind]: [value] }, 'test')).toBe(wholeScript(noObjects(), 'test'));
});

test('shell metacharacters are quoted', () => {
  expect(quoted('nginx:1.26')).toBe('nginx:1.26');
  expect(quoted("$(reboot) 'x'")).toBe(`'$(reboot) '\\''x'\\'''`);
  expect(fromBase64('w7xiZXI=')).toBe('über');
  expect(fromBase64('/w==')).toBeNull();
});
