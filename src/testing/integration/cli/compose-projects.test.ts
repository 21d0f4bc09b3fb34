// @module-tag slow
/** Tests `docker compose` on a swarm host, from `up` to `down`. */
import { describe, expect, test } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

const shop = `services:
  web:
    image: nginx
    ports: ["8080:80"]
    depends_on: {db: {condition: service_healthy}}
    secrets: [password]
  db:
    image: postgres
    environment: {POSTGRES_PASSWORD: x}
    healthcheck: {test: pg_isready, interval: 2s}
    volumes: ["data:/var/lib/postgresql/data"]
volumes:
  data:
secrets:
  password:
    file: password.txt
`;

function shopWorld(): ShellWorld {
  return new ShellWorld({ machines: 1 }).file('compose.yaml', `name: shop\n${shop}`).file('password.txt', 's3cret\n');
}

/** Returns the container changes that a command prints into a pipe. */
async function changes(world: ShellWorld, command: string): Promise<string[]> {
  const screen = await world.run('node1', `${command} 2>&1 | cat`);
  return screen.split('\n').flatMap((line) => /^ Container shop-(.*)$/.exec(line)?.[1] ?? []);
}

describe('docker compose up', () => {
  test('creates the network, volume and containers, and starts each once its dependencies are healthy', async () => {
    const world = shopWorld();
    expect(await changes(world, 'docker compose up -d')).toEqual([
      'db-1  Creating',
      'db-1  Created',
      'web-1  Creating',
      'web-1  Created',
      'db-1  Starting',
      'db-1  Started',
      'db-1  Waiting',
      'db-1  Healthy',
      'web-1  Starting',
      'web-1  Started',
    ]);
    expect(await world.run('node1', 'docker compose ps --format "{{.Service}} {{.State}} {{.Health}}"')).toBe(
      'db running healthy\nweb running',
    );
    expect(await world.run('node1', 'docker volume ls -q; docker network ls -q -f name=shop_default | wc -l')).toBe(
      'shop_data\n1',
    );
    expect(await world.run('node1', 'curl -s localhost:8080 | grep -c nginx')).not.toBe('0');
    expect(await world.run('node1', 'docker compose exec web cat /run/secrets/password')).toBe('s3cret');
    expect(await world.run('node1', 'docker compose exec web nslookup db | grep -c ^Name')).toBe('1');
    expect(
      await world.run(
        'node1',
        'docker inspect shop-web-1 -f \'{{index .Config.Labels "com.docker.compose.project"}}\'',
      ),
    ).toBe('shop');
  });

  test('recreates only the containers that changed', async () => {
    const world = shopWorld();
    await world.all('node1', 'docker compose up -d');
    expect(await changes(world, 'docker compose up -d')).toEqual([
      'db-1  Running',
      'web-1  Running',
      'db-1  Waiting',
      'db-1  Healthy',
    ]);
    world.file('compose.yaml', `name: shop\n${shop.replace('image: nginx', 'image: httpd')}`);
    expect(await changes(world, 'docker compose up -d')).toEqual([
      'db-1  Running',
      'web-1  Recreate',
      'web-1  Recreated',
      'db-1  Waiting',
      'db-1  Healthy',
      'web-1  Starting',
      'web-1  Started',
    ]);
    expect(await world.run('node1', "docker ps --format '{{.Names}} {{.Image}}' | sort")).toBe(
      'shop-db-1 postgres\nshop-web-1 httpd',
    );
  });

  test('scales, and reports orphan containers', async () => {
    const world = new ShellWorld({ machines: 1 }).file(
      'compose.yaml',
      'name: shop\nservices:\n  web:\n    image: nginx\n',
    );
    await world.all('node1', 'docker compose up -d --scale web=3', 'docker compose up -d --scale web=2');
    expect(await world.run('node1', "docker compose ps --format '{{.Name}}'")).toBe('shop-web-1\nshop-web-2');
    world.file('compose.yaml', 'name: shop\nservices:\n  api:\n    image: nginx\n');
    expect(await world.run('node1', 'docker compose up -d')).toMatch(
      /Found orphan containers \(\[shop-web-[12] shop-web-[12]\]\)/,
    );
    await world.all('node1', 'docker compose up -d --remove-orphans');
    expect(await world.run('node1', "docker ps --format '{{.Names}}'")).toBe('shop-api-1');
  });

  test("shows the containers' output, and stops them on Ctrl-C", async () => {
    const world = shopWorld();
    const terminal = world.terminal('node1');
    await terminal.type('docker compose up --quiet-pull web\r');
    await world.pass(5);
    expect(terminal.lines().join('\n')).toMatch(/Attaching to web-1\n(?:.*\n)*web-1 {2}\| .*start worker processes/);
    await terminal.type('\x03');
    await world.pass(10);
    expect(terminal.lines().join('\n')).toMatch(/Gracefully stopping\.\.\.\n\[\+\] Stopping 2\/2\n/);
    expect(await world.run('node1', 'docker ps -q')).toBe('');
  });

  test('gives up on a service whose dependency fails', async () => {
    const failing =
      'services:\n  web:\n    image: nginx\n    depends_on: {job: {condition: service_completed_successfully}}\n  job:\n    image: alpine\n    command: sh -c "exit 3"\n';
    const world = new ShellWorld({ machines: 1 }).file('compose.yaml', failing);
    expect(await world.run('node1', 'docker compose up -d')).toMatch(
      /\nservice "job" didn't complete successfully: exit 3\nexit 1$/,
    );
  });
});

test('a container sees the host files that it bind-mounts', async () => {
  const world = new ShellWorld({ machines: 1 })
    .file('site/index.html', 'from the host\n')
    .file('motd', 'hello\n')
    .file(
      'compose.yaml',
      'services:\n  web:\n    image: nginx\n    ports: ["80:80"]\n    volumes: ["./site:/usr/share/nginx/html:ro", "./motd:/etc/motd"]\n',
    );
  await world.all('node1', 'docker compose up -d', 'docker run -d -p 81:80 -v ./site:/usr/share/nginx/html nginx');
  expect(await world.run('node1', 'curl -s localhost; curl -s localhost:81')).toBe('from the host\nfrom the host');
  expect(await world.run('node1', 'docker compose exec web cat /etc/motd')).toBe('hello');
});

test('a bind mount of `.` or `..` is resolved against the working directory', async () => {
  const world = new ShellWorld({ machines: 1 }).file('site/index.html', 'from the host\n');
  await world.all('node1', 'cd site && docker run -d --name web -v .:/here -v ../site:/there:ro nginx');
  expect(await world.run('node1', "docker inspect web -f '{{range .Mounts}}{{.Source}} {{end}}'")).not.toContain('.');
  expect(await world.run('node1', 'docker exec web cat /here/index.html /there/index.html')).toBe(
    'from the host\nfrom the host',
  );
});

describe('docker compose', () => {
  test('removes what it created, and the volumes only on request', async () => {
    const world = shopWorld();
    await world.all('node1', 'docker compose up -d', 'docker compose down');
    expect(await world.run('node1', 'docker ps -aq; docker volume ls -q; docker network ls -q -f name=shop')).toBe(
      'shop_data',
    );
    await world.all('node1', 'docker compose down -v');
    expect(await world.run('node1', 'docker volume ls -q')).toBe('');
    expect(await world.run('node1', 'docker compose down 2>&1 | cat')).toMatch(
      /No resource found to remove for project \\"shop\\"/,
    );
  });

  test('runs one-off commands and returns their exit codes', async () => {
    const world = shopWorld();
    expect(await world.run('node1', "docker compose run --rm --no-deps web sh -c 'echo hi; exit 3'")).toMatch(
      /hi\nexit 3$/,
    );
    expect(await world.run('node1', 'docker ps -aq')).toBe('');
  });

  test('finds a project by its name alone', async () => {
    const world = shopWorld();
    await world.all('node1', 'docker-compose up -d', 'cd / && docker compose -p shop stop');
    expect(await world.run('node1', 'cd /; docker compose ls -a')).toMatch(
      /\nshop +exited\(2\) +\/home\/docker\/compose\.yaml$/,
    );
    await world.all('node1', 'cd / && docker compose -p shop down -v');
    expect(await world.run('node1', 'docker ps -aq; docker volume ls -q')).toBe('');
  });

  test('completes the names of services', async () => {
    const world = shopWorld();
    expect(await world.offered('node1', 'docker compose logs w')).toEqual(['web']);
    expect(await world.offered('node1', 'docker-compose -f compose.yaml exec ')).toEqual(['db', 'web']);
  });
});
