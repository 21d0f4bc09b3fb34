// @module-tag slow
/** Proxies and registries check real password hashes, each the kinds that the real server knows. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { connect } from '../../saved-work/page-calls.ts';

/** Of the password `sesäme`, by OpenSSL and libxcrypt. */
const HASHES = {
  md5: '$1$abcdefgh$PaR8tRmBsMknEa0aHfkhX.',
  bcrypt: '$2y$05$abcdefghijklmnopqrstuuqpiGEWGZDDjaR2oiwnxH.vMqGZMja6u',
  sha256: '$5$abcdefgh$J5JOpZ.xx3EDygE9nGGf97Eamgh/IqTbTJBpx/N2wp2',
  sha512: '$6$abcdefghijklmnop$dp4UlkfQyif2MoTXwnMrO5LnDHt4wCRBp/ASvcydizM.esk9u1M0iX49V8LJU1MY.grY4Sb.xDzojcroIOoII.',
  rounds: '$6$rounds=1200$salt$E7Ms20f0WVpraAdAPdzDIewmSNrmXzYqVyRohmTVSntmj0nFgncKzuQglv6Mcoa6lnji0JREahQ2JqGHvf6qY/',
  des: 'abqfC8oDkdnDc',
  apr1: '$apr1$abcdefgh$T8PSAqskc28JHNqAiMf1s1',
  sha: '{SHA}xK9CLcphaqP/H38M89bGfZ+664g=',
  ssha: '{SSHA}Mq3f5Bbtolu/p7WvU1cE/+fUT1vwYWx0',
  yescrypt: '$y$j9T$abcdefghijklmnop$mNNuaTe7UMg3iYOIUIsvv6iASgy7tORymeRNSpQbMvC',
  costly: '$2y$31$abcdefghijklmnopqrstuuqpiGEWGZDDjaR2oiwnxH.vMqGZMja6u',
  unhashed: 'sesäme',
  cut: '$2y$05$abcdefghijklmnopqrstuuqpiGEWGZDDj',
};
const LINES = Object.entries(HASHES).map(([user, hash]) => `${user}:${hash}`);
const TRAEFIK = `http:
  routers:
    all:
      rule: PathPrefix(\`/\`)
      service: api@internal
      middlewares: [staff]
  middlewares:
    staff:
      basicAuth:
        usersFile: /data/users`;
const HAPROXY = `defaults
 mode http
userlist staff
${LINES.map((line) => ` user ${line.replace(':', ' password ')}`).join('\n')}
frontend f
 bind :80
 http-request auth unless { http_auth(staff) }
 http-request return status 200`;
const NGINX = 'server { root /usr/share/nginx/html; auth_basic staff; auth_basic_user_file /data/users; }';
const REGISTRY = '-p 80:5000 -e REGISTRY_AUTH_HTPASSWD_PATH=/data/users registry:2';
const CRYPT = ['md5', 'bcrypt', 'sha256', 'sha512', 'rounds', 'des'];

async function serving(options, config = '', lineEnd = '\\n') {
  const call = connect();
  await call({ call: 'load', start: scenarioNamed('1+0'), paused: true });
  const run = async (command) => (await call({ call: 'run', host: 'node1', command })).result;
  await run(`mkdir d; printf '%s${lineEnd}' '${LINES.join("' '")}' > d/users; echo '${config}' > d/c.yml`);
  await run(`docker run -d --name server -v $PWD/d:/data ${options}; sleep 3`);
  return run;
}

test.each([
  ['nginx', '-p 80:80 -v $PWD/d/c.yml:/etc/nginx/conf.d/default.conf nginx', NGINX, [...CRYPT, 'apr1', 'sha', 'ssha']],
  ['HAProxy', '-p 80:80 -v $PWD/d/c.yml:/usr/local/etc/haproxy/haproxy.cfg haproxy', HAPROXY, CRYPT],
  [
    'Traefik',
    '-p 80:80 traefik --api --providers.file.filename=/data/c.yml',
    TRAEFIK,
    ['md5', 'bcrypt', 'apr1', 'sha'],
  ],
  ['a registry', REGISTRY, '', ['bcrypt']],
])('%s takes only the right password', async (_name, options, config, known) => {
  const run = await serving(options, config);
  const admitted = async (password) => {
    const status = `curl -s -o /dev/null -w '%{http_code}' -u $u:${password} localhost/v2/`;
    const { screen } = await run(
      `for u in ${Object.keys(HASHES).join(' ')}; do [ $(${status}) = 401 ] || echo $u; done`,
    );
    return screen.split('\n').filter(Boolean);
  };
  expect(await admitted('sesame')).toEqual([]);
  expect(await admitted('sesäme')).toEqual(known);
});

test('a hash that cannot be checked admits nobody, and the log says so', async () => {
  const run = await serving('-p 80:80 -v $PWD/d/c.yml:/etc/nginx/conf.d/default.conf nginx', NGINX);
  const { screen } = await run('for u in yescrypt costly; do curl -s -u $u:sesäme localhost; done; docker logs server');
  expect(screen).toMatch(/swarmscope: .*"yescrypt" is not modelled[^$]*swarmscope: .*"costly" is not modelled/);
  expect((await (await serving(REGISTRY))('docker logs server')).screen).toMatch(/"costly" is not modelled/);
});

test('docker login checks a real hash, also in a file that Windows has saved', async () => {
  const run = await serving(REGISTRY, '', '\\r\\n');
  expect(await run('docker login -u bcrypt -p wrong localhost:80')).toMatchObject({ exit: 1 });
  expect(await run('docker login -u bcrypt -p sesäme localhost:80')).toMatchObject({ exit: 0 });
});
