import { expect, test } from 'vitest';
import { createCluster } from '../../images/clusters.ts';
import { ambientOrder } from '../../protocol/network-call.ts';
import type { LoadView } from '../../protocol/network-view.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { planRushHour, type RushPlan, rushTargets } from '../../ui/actions/rush-plan.ts';
import { type ImportTrial, tryImport } from '../import/read-import.ts';
import { openingRoutes, proxiedRoutes } from './proxied-routes.ts';

const SECOND = 1_000_000;
const platform = {
  createWorld: createCluster,
  turn: () => new Promise<void>((resolve) => void setImmediate(resolve)),
  wallNow: () => performance.now(),
};

const DATABASE = `
  db: { image: 'mysql:8', ports: ['8306:3306'], environment: { MYSQL_ROOT_PASSWORD: pw } }`;
const NGINX = `
  proxy: { image: nginx, ports: ['80:80', '443:443'], volumes: ['./site.conf:/etc/nginx/conf.d/default.conf'] }
  app: { image: school/app, environment: { DB_HOST: db }, deploy: { replicas: 2 } }`;
const TRAEFIK = `
  proxy:
    image: traefik:v3.1
    command: [--providers.swarm, --providers.swarm.exposedbydefault=false, '--entrypoints.web.address=:80']
    ports: ['80:80']
    volumes: ['/var/run/docker.sock:/var/run/docker.sock']
  app:
    image: traefik/whoami
    deploy:
      replicas: 2
      labels:
        - traefik.enable=true
        - traefik.http.routers.app.rule=Host(\`shop.test\`)
        - traefik.http.services.app.loadbalancer.server.port=80`;

async function deployed(services: string): Promise<ImportTrial> {
  const files = {
    'lab.yml': `services:${services}\n`,
    'site.conf': 'server { listen 80; location /api { proxy_pass http://app:3000; } }',
  };
  const trial = await tryImport({ files, nodes: { managers: 1, workers: 0 } }, platform);
  await trial.runner.driver.advance(trial.world.now + 60 * SECOND);
  return trial;
}

const clientsOf = (world: World): LoadView => world.snapshot().network!.loads.at(-1)!;

test('a database alone gets no clients', async () => {
  const { world, plan } = await deployed(DATABASE);
  expect(await openingRoutes(world, plan.start, platform)).toBeNull();
});

test.each([
  ['nginx', NGINX, { host: 'localhost', path: '/api' }],
  ['Traefik', TRAEFIK, { host: 'shop.test', path: '/' }],
])('behind %s, the clients and a rush hour reach the application', async (_, services, address) => {
  const { world, plan, runner } = await deployed(services + DATABASE);
  const web = (await openingRoutes(world, plan.start, platform))!;
  expect(web).toEqual([{ port: 80, tls: false, ...address }]);
  world.startLoad({ ...ambientOrder(2), web });
  // A new rate keeps the routes.
  world.startLoad(ambientOrder(3));
  await runner.driver.advance(world.now + 10 * SECOND);
  expect(clientsOf(world)).toMatchObject({ failed: 0, targets: [{ port: 80 }] });
  expect(clientsOf(world).answered).toBeGreaterThan(25);
  expect(clientsOf(world).clientErrors).toBeUndefined();

  const targets = rushTargets(world.snapshot(), await proxiedRoutes(world, plan.start, platform));
  expect(targets.map(({ service }) => service.name)).toEqual(['lab_app']);
  const rush = planRushHour(world.snapshot(), targets[0]!) as RushPlan;
  world.startLoad({ ...ambientOrder(rush.perSecond), rushHour: rush });
  await runner.run('node1', rush.command!, 200, 10);
  await runner.driver.advance(world.now + 10 * SECOND);
  const arriving = world.snapshot().taskLoads!.reduce((sum, load) => sum + load.arriving, 0);
  expect(arriving).toBeCloseTo(rush.serviceRate, 0);
});
