// Servers of typical coursework stacks, called as a student would call them.
import { expect, it } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

it.each([
  ['$uri @app', 'Hostname:'],
  ['$uri $uri/ @app', 'Welcome to nginx'],
])('nginx takes a folder only for a word of `try_files %s` that ends in a slash', async (words, answer) => {
  const user = swarmOf(1, 0);
  const locations = `location / { try_files ${words}; } location @app { proxy_pass http://app; }`;
  user.file('node1', 'site.conf', `server { listen 80; root /usr/share/nginx/html; ${locations} }`);
  await user.ok('node1', 'docker network create net');
  await user.ok('node1', 'docker run -d --name app --network net traefik/whoami');
  await user.ok('node1', 'docker run -d --network net -p 80:80 -v ~/site.conf:/etc/nginx/conf.d/default.conf nginx');
  expect(await user.ok('node1', 'curl -s node1')).toContain(answer);
});

it('Portainer speaks TLS on 9443, with a certificate that it has signed itself', async () => {
  const user = swarmOf(1, 0);
  await user.ok('node1', 'docker run -d -p 9000:9000 -p 9443:9443 portainer/portainer-ce');
  await user.wait(3);
  expect(await user.ok('node1', 'curl -s node1:9000')).toContain('This is a stand-in');
  expect(await user.ok('node1', 'curl -s node1:9443')).toContain('Client sent an HTTP request to an HTTPS server');
  expect((await user.run('node1', 'curl -sS https://node1:9443')).screen).toContain('curl: (60)');
  expect(await user.ok('node1', 'curl -sk https://node1:9443')).toContain('This is a stand-in');
});

it.each([
  ['mysql:8', 'mysql', true],
  ['mariadb', 'mariadb', false],
])('of the clients in %s, only that of MySQL warns of a password', async (image, client, warns) => {
  const user = swarmOf(1, 0);
  await user.ok('node1', `docker run -d --name db -e MYSQL_ROOT_PASSWORD=x ${image}`);
  await user.wait(40);
  const screen = await user.ok('node1', `docker exec db ${client} -uroot -px -e 'SHOW DATABASES'`);
  expect(screen).toContain('information_schema');
  expect(screen.includes('[Warning] Using a password')).toBe(warns);
});
