import { expect, test } from 'vitest';
import { Disk, start, Tab } from '../../testing/fixtures/worker/fake-tab.ts';

const stack = (name: string): string => `services:\n  ${name}:\n    image: nginx:1.26\n`;

test('an edit is undeployed until its own stack is deployed from it', async () => {
  const tab = new Tab(new Disk());
  const files = { 'shop.yml': stack('web'), 'other.yml': stack('api'), 'web.env': 'A=1\n' };
  await tab.call({ call: 'load', start: { ...start, files }, paused: true });
  const undeployedAfter = async (command: string): Promise<string[]> => {
    await tab.call({ call: 'run', host: 'node1', command });
    return (await tab.call({ call: 'edited-files' })).undeployed;
  };
  const deploy = 'docker stack deploy -c ./shop.yml shop';
  expect(await undeployedAfter(deploy)).toEqual([]);
  expect(await undeployedAfter('sed -i s/1.26/1.27/ shop.yml')).toEqual(['shop.yml']);
  expect(await undeployedAfter('docker stack deploy -c other.yml other')).toEqual(['shop.yml']);
  expect(await undeployedAfter(deploy)).toEqual([]);
  expect(await undeployedAfter('echo A=2 > web.env')).toEqual(['web.env']);
  expect(await undeployedAfter(deploy)).toEqual([]);
  expect(await undeployedAfter(`echo '  [' >> shop.yml; ${deploy}`)).toEqual(['shop.yml']);
});
