import { describe, expect, it } from 'vitest';
import { readDockerOutput } from './read-docker-output.ts';

const node = '[{"ID": "n1", "Spec": {"Role": "manager"}, "Description": {"Hostname": "m1 ] }"}}]';
const service = '{"ID": "s1", "Spec": {"Name": "web \\" {", "TaskTemplate": {}}}';
const network = '[\n {"Name": "back", "Driver": "overlay", "IPAM": {}}\n]';
const table = `ID                            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION
qe8mp5h9kakysnyqb8a0ij5gu *   node1      Ready     Active         Leader           28.2.2
c10ae4e8uqrifk9du7bn83dmn     node2      Down      Drain                           28.2.2`;

describe('pasted docker output', () => {
  it('is recognised by its fields, whatever text surrounds it', () => {
    const pasted = `user@m1:~$ docker node inspect $(docker node ls -q)\n${node}\n$ docker service inspect web\n[\n${service}\n]\n${network}`;
    const read = readDockerOutput(pasted);
    expect(read).toMatchObject({
      ok: true,
      objects: { nodes: [{ ID: 'n1' }], services: [{ ID: 's1' }], networks: [{ Name: 'back' }] },
    });
  });

  it('may be a table of nodes', () => {
    expect(readDockerOutput(table)).toMatchObject({
      ok: true,
      objects: {
        nodes: [
          {
            Spec: { Role: 'manager', Availability: 'active' },
            Description: { Hostname: 'node1' },
            ManagerStatus: { Leader: true },
          },
          { Spec: { Role: 'worker', Availability: 'drain' }, Status: { State: 'down' } },
        ],
      },
    });
  });

  it.each([
    ['', 'This text describes no node'],
    ['hello', 'This text describes no node'],
    [network, 'This text describes no node'],
    ['[{"ID": "n1"', 'The JSON that starts on line 1 is incomplete.'],
    [`\n\n{"ID": n1}`, 'The JSON that starts on line 3 is invalid'],
    [`${'['.repeat(100_000)}`, 'is incomplete'],
    [`${'['.repeat(20_000)}${']'.repeat(20_000)}`, ''],
    ['x'.repeat(20_000_001), 'The text is longer than 20 million characters.'],
  ])('%#: says what is missing', (pasted, message) => {
    const read = readDockerOutput(pasted);
    expect(read.ok).toBe(false);
    expect(read.ok ? '' : read.message).toContain(message);
  });
});
