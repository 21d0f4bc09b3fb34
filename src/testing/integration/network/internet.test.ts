import { beforeAll, describe, expect, test } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

describe('internet access that tutorials rely on', () => {
  let world: ShellWorld;
  beforeAll(async () => {
    world = new ShellWorld({ machines: 2, managers: 1 });
    await world.all('node1', 'docker run -d --name box alpine sleep 10000');
  });

  test.each<[command: string, screen: RegExp]>([
    ['docker service create -q --name hello alpine ping docker.com; docker service ls', /hello .* 1\/1 /],
    ['docker exec box ping -c 2 docker.com', /2 packets transmitted, 2 packets received/],
    ['curl -s https://example.com', /^This is the simulated internet/],
    ['curl -sf https://example.com/compose.yaml', /^exit 22$/],
    ['docker exec box sh -c "wget -q example.com && cat index.html"', /^This is the simulated internet/],
    ['docker exec box apk add --no-cache curl', /Installing curl\n.*\nOK/],
    ['docker exec box apk add nosuchthing', /nosuchthing \(no such package\).*exit 1$/s],
    ['docker run --rm -q debian sh -c "apt-get update && apt-get install -y iputils-ping"', /Setting up iputils-ping/],
    ['docker run --rm -q debian apt-get install nosuchthing', /^E: Unable to locate package nosuchthing\nexit 100$/],
    ['docker run --rm -q debian apt-get install -y curl', /E: Unable to locate package curl\n.*apt-get update.*100$/s],
    ['docker run --rm -q nginx apt-get install -y curl', /exit 0$|Setting up curl/],
    ['docker exec box apk search x', /^swarmscope: apk search x is not simulated/],
    ['docker run --rm --network none alpine apk add curl', /try again later.*exit 1$/s],
  ])('%s', async (command, screen) => {
    expect(await world.run('node1', command)).toMatch(screen);
  });
});
