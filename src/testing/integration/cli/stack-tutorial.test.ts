/** Runs Docker's tutorial "Deploy a stack to a swarm" and the app of its "Docker Compose Quickstart" verbatim. */
import { expect, test } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

const app = `from flask import Flask
from redis import Redis

app = Flask(__name__)
redis = Redis(host='redis', port=6379)

@app.route('/')
def hello():
    count = redis.incr('hits')
    return 'Hello World! I have been seen {} times.\\n'.format(count)

if __name__ == "__main__":
    app.run(host="0.0.0.0", port=8000, debug=True)
`;

const dockerfile = `# syntax=docker/dockerfile:1
FROM python:3.4-alpine
ADD . /code
WORKDIR /code
RUN pip install -r requirements.txt
CMD ["python", "app.py"]
`;

const compose = `services:
  web:
    image: 127.0.0.1:5000/stackdemo
    build: .
    ports:
      - "8000:8000"
  redis:
    image: redis:alpine
`;

test('an app is built and tried on one host, pushed, and deployed to the swarm', async () => {
  const world = new ShellWorld({ machines: 3 })
    .file('stackdemo/app.py', app)
    .file('stackdemo/requirements.txt', 'flask\nredis\n')
    .file('stackdemo/Dockerfile', dockerfile)
    .file('stackdemo/compose.yaml', compose);
  const run = (command: string): Promise<string> => world.run('node1', command);

  await world.all('node1', 'docker service create --name registry --publish published=5000,target=5000 registry:2');
  expect(await run('docker service ls --format "{{.Name}} {{.Replicas}}"')).toBe('registry 1/1');
  expect(await run('curl http://localhost:5000/v2/')).toBe('{}');

  await world.all('node1', 'cd stackdemo');
  const up = await run('docker compose up -d');
  expect(up).toMatch(/\nSuccessfully tagged 127\.0\.0\.1:5000\/stackdemo:latest\n/);
  expect(up).toMatch(/Container stackdemo-redis-1 +Started .*\n.*Container stackdemo-web-1 +Started /);
  const ps = (await run('docker compose ps')).split('\n');
  expect(ps[1]).toMatch(/^stackdemo-redis-1 +redis:alpine .* Up .* 6379\/tcp$/);
  expect(ps[2]).toMatch(
    /^stackdemo-web-1 +127\.0\.0\.1:5000\/stackdemo +"python app.py" .* Up .*0\.0\.0\.0:8000->8000\/tcp/,
  );
  for (const times of [1, 2, 3])
    expect(await run('curl http://localhost:8000')).toBe(`Hello World! I have been seen ${times} times.`);

  expect(await run('docker compose down --volumes')).toMatch(/Network stackdemo_default +Removed/);
  expect(await run('docker ps -q --filter label=com.docker.compose.project=stackdemo')).toBe('');
  expect(await run('docker compose push')).toMatch(/Pushing 127\.0\.0\.1:5000\/stackdemo: [0-9a-f]{12} Pushed/);

  expect(await run('docker stack deploy --compose-file compose.yaml stackdemo')).toMatch(
    /^Ignoring unsupported options: build\n[\s\S]*Creating network stackdemo_default\nCreating service stackdemo_redis\nCreating service stackdemo_web$/,
  );
  await world.until('node1', 'docker stack services stackdemo', /redis .* 1\/1 [\s\S]*web .* 1\/1 /);
  // A task counts as running before gossip has announced it.
  await world.pass(1);
  expect(await run('curl http://localhost:8000')).toBe('Hello World! I have been seen 1 times.');
  expect(await run('curl http://node3:8000')).toBe('Hello World! I have been seen 2 times.');

  await world.all('node1', 'docker stack rm stackdemo', 'docker service rm registry');
  expect(await run('docker swarm leave --force')).toBe('Node left the swarm.');
});

const quickstart = `import redis
from flask import Flask
app = Flask(__name__)
cache = redis.Redis(host='redis', port=6379)
def get_hit_count():
    return cache.incr('hits')
@app.route('/')
def hello():
    count = get_hit_count()
    return f'Hello World! I have been seen {count} times.\\n'
`;

test('a changed app responds differently after a rebuild', async () => {
  const world = new ShellWorld({ machines: 1 })
    .file('app.py', quickstart)
    .file(
      'Dockerfile',
      'FROM python:3.10-alpine\nWORKDIR /code\nENV FLASK_APP=app.py\nENV FLASK_RUN_HOST=0.0.0.0\nEXPOSE 5000\nCOPY . .\nCMD ["flask", "run", "--debug"]\n',
    )
    .file(
      'compose.yaml',
      'name: quick\nservices:\n  web:\n    build: .\n    ports: ["8000:5000"]\n  redis:\n    image: redis:alpine\n',
    );
  await world.all('node1', 'docker compose up -d');
  expect(await world.run('node1', 'curl -s localhost:8000')).toBe('Hello World! I have been seen 1 times.');
  const again = await world.run('node1', 'docker compose up -d --build');
  expect(again).toMatch(/ : COPY \. \.\n ---> Using cache\n/);
  expect(again).toMatch(/Container quick-web-1 +Running/);
  world.file('app.py', quickstart.replace('World', 'from Docker'));
  await world.all('node1', 'docker compose up -d --build');
  expect(await world.run('node1', 'curl -s localhost:8000')).toBe('Hello from Docker! I have been seen 2 times.');
  await world.all('node1', 'docker compose stop redis');
  expect(await world.run('node1', 'curl -s -o /dev/null -w "%{http_code}" localhost:8000')).toBe('500');
  expect(await world.run('node1', 'docker compose logs web | grep -o "ConnectionError.*"')).toMatch(
    /^ConnectionError: Error -2 connecting to redis:6379/,
  );
});
