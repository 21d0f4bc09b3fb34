import { expect, test } from 'vitest';
import { normalizeCommand } from '../command-shapes.ts';
import { rewordingOf } from './rewordings.ts';

test.each([
  ['docker-machine create -d amazonec2 a', 'docker-machine create a'],
  ['docker-machine create a --driver=google', 'docker-machine create a'],
  ['docker-machine create -d digitalocean --digitalocean-ipv6 a', 'docker-machine create a'],
  [
    'docker-machine create \\\n  --driver generic \\\n  --generic-ip-address=<ip or name> \\\n  --generic-ssh-user me --engine-label a=b \\\n  a',
    'docker-machine create --engine-label a=b a',
  ],
  [
    'for i in 1 2; do docker-machine create -d hyperv --hyperv-virtual-switch "My Switch" n$i; done',
    'for i in 1 2; do docker-machine create n$i; done',
  ],
  ['cat /run/secrets/a | wc', "docker exec <container> sh -c 'cat /run/secrets/a | wc'"],
  ['open http://$IP:80', 'curl http://$IP:80'],
  ['docker-machine create -d virtualbox a', undefined],
  ['docker exec a cat /run/secrets/a', undefined],
])('%j is reworded as %j', (command, expected) => {
  const reworded = rewordingOf(command)?.command;
  expect(reworded && normalizeCommand(reworded)).toBe(expected);
});
