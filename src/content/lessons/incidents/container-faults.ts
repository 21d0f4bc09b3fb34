/** Incidents in which an image cannot be used, or its container does not stay up. */
import { t } from '@lingui/core/macro';
import { web } from '../../scenarios/lesson-scenario.ts';
import { FIVE_NODES, type Kind, SERVICE_NAMES } from './kind.ts';

export const containerFaults: readonly Kind[] = [
  {
    id: 'bad-image',
    level: 1,
    draw(rng) {
      const replicas = 3 + rng.below(3);
      return {
        cluster: { ...FIVE_NODES, services: [web(replicas)] },
        setup: ['wait 3', 'node1: docker service update -d --image nginx-missing:1.28 web', 'wait 25'],
        symptom: t`We deployed a new version of \`web\`. Since then, one of its ${replicas} tasks has been missing, and the others still run the old version.`,
        causes: ['no-image'],
        clue: t`Find out what became of the first task of the new version.`,
        findings: [
          ['node1', 'docker service ps --no-trunc web', 'No such image'],
          ['node1', 'docker service inspect --pretty web', 'update paused'],
        ],
        remedy: t`\`docker service rollback\` returns to the previous version.`,
        goals: [
          {
            say: t`${replicas} web tasks are running the same version`,
            check: {
              all: [
                { service: 'web', running: replicas, image: 'nginx:' },
                { not: { service: 'web', update: 'updating' } },
              ],
            },
          },
        ],
        solution: ['node1: docker service rollback web'],
        debrief: [
          t`The update named an image that does not exist. Swarm stopped one old task, its replacement was rejected, and the update paused, which spared the other tasks.`,
        ],
      };
    },
  },
  {
    id: 'wrong-platform',
    level: 1,
    draw(rng) {
      const name = rng.of(SERVICE_NAMES);
      return {
        cluster: FIVE_NODES,
        setup: [`node1: docker service create -d --name ${name} --replicas 2 arm64v8/nginx:1.26`, 'wait 5'],
        symptom: t`\`${name}\` runs on my laptop, but in the swarm it never starts.`,
        causes: ['platform'],
        clue: t`A task that never starts carries the reason in its ERROR column.`,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'unsupported platform on 5 nodes'],
          ['node1', 'uname -m', 'x86_64'],
        ],
        remedy: t`Update the service to \`nginx:1.26\`, which is built for several platforms.`,
        goals: [{ say: t`Two ${name} tasks are running`, check: { service: name, running: 2 } }],
        solution: [`node1: docker service update -d --image nginx:1.26 ${name}`],
        debrief: [
          t`The image was built only for ARM, like the laptop, and all nodes are x86. Docker records an image's platforms in the service, and the scheduler skips the nodes that match none.`,
        ],
      };
    },
  },
  {
    id: 'registry-auth',
    level: 2,
    draw(rng) {
      const name = rng.of(SERVICE_NAMES);
      const image = `127.0.0.1:5000/${name}:1`;
      return {
        cluster: { managers: 1, workers: 2 },
        setup: [
          'node1: docker run -q --rm --entrypoint htpasswd httpd:2 -Bbn deploy sesame | docker secret create users -',
          'node1: docker service create -q --name registry -p 5000:5000 --secret users -e REGISTRY_AUTH=htpasswd -e REGISTRY_AUTH_HTPASSWD_REALM=registry -e REGISTRY_AUTH_HTPASSWD_PATH=/run/secrets/users registry:2',
          `node1: docker pull -q nginx:1.26 && docker tag nginx:1.26 ${image}`,
          `node1: docker login -u deploy -p sesame 127.0.0.1:5000 && docker push ${image}`,
          `node1: docker service create -d --name ${name} --mode global ${image}`,
          'wait 12',
        ],
        symptom: t`\`${name}\` should run on all three nodes, but it runs only on node1, where we deployed it.`,
        causes: ['registry-login'],
        clue: t`The error of a task can mislead. Repeat by hand what its node tried to do.`,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'No such image'],
          ['node2', `docker pull ${image}`, 'no basic auth credentials'],
        ],
        remedy: t`node1 is logged in. \`docker service update --with-registry-auth\` passes its login on.`,
        goals: [{ say: t`Three ${name} tasks are running`, check: { service: name, running: 3 } }],
        solution: [`node1: docker service update -d --with-registry-auth ${name}`],
        debrief: [
          t`The registry requires a login, and \`docker login\` stores it only for one client. Each node pulls for itself, so the workers were refused. node1 already had the image. \`--with-registry-auth\` sends the login along with the service.`,
        ],
      };
    },
  },
  {
    id: 'crash-loop',
    level: 2,
    draw(rng) {
      const name = rng.of(['db', 'store', 'ledger']);
      return {
        cluster: FIVE_NODES,
        setup: [`node1: docker service create -d --name ${name} postgres:15`, 'wait 25'],
        symptom: t`\`${name}\` keeps starting and exiting. It should stay up.`,
        causes: ['missing-setting'],
        clue: t`The exit code tells you whether the program quit or was killed.`,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'non-zero exit (1)'],
          ['node1', `docker service logs ${name}`, 'POSTGRES_PASSWORD'],
        ],
        remedy: t`Set the variable that the log names, with \`docker service update --env-add\`.`,
        goals: [
          {
            say: t`${name} has been running for 8 seconds`,
            check: { held: { service: name, running: 1 }, seconds: 8 },
          },
        ],
        solution: [`node1: docker service update --env-add POSTGRES_PASSWORD=secret ${name}`],
        debrief: [
          t`The image requires a superuser password and exits without one. Swarm started a new task every few seconds, but a restart cannot supply a missing setting.`,
        ],
      };
    },
  },
  {
    id: 'out-of-memory',
    level: 2,
    draw(rng) {
      const name = rng.of(['db', 'store', 'ledger']);
      return {
        cluster: FIVE_NODES,
        setup: [
          `node1: docker service create -d --name ${name} --limit-memory 32M -e MYSQL_ROOT_PASSWORD=secret mysql:8`,
          'wait 30',
        ],
        symptom: t`\`${name}\` keeps starting and exiting. It should stay up.`,
        causes: ['memory-limit'],
        clue: t`The exit code tells you whether the program quit or was killed.`,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'non-zero exit (137)'],
          ['node1', `docker service inspect --pretty ${name}`, 'Memory: 32MiB'],
        ],
        remedy: t`Allow it 1 GB with \`docker service update --limit-memory\`.`,
        goals: [
          {
            say: t`${name} has been running for 8 seconds`,
            check: { held: { service: name, running: 1 }, seconds: 8 },
          },
        ],
        solution: [`node1: docker service update -d --limit-memory 1G ${name}`],
        debrief: [
          t`MySQL needs far more than its limit of 32 MiB, so the kernel killed it each time. Exit code 137 is 128 plus 9, the number of SIGKILL, which leaves a program no chance to log an error.`,
        ],
      };
    },
  },
  {
    id: 'never-healthy',
    level: 2,
    draw(rng) {
      const name = rng.of(SERVICE_NAMES);
      const path = rng.of(['healthz', 'status', 'ping']);
      return {
        cluster: FIVE_NODES,
        setup: [
          `node1: docker service create -d --name ${name} --replicas 2 -p 80:80 --health-cmd "curl -f http://localhost/${path}" --health-interval 4s --health-retries 2 nginx:1.26`,
          'wait 30',
        ],
        symptom: t`The containers of \`${name}\` start, but port 80 never responds.`,
        causes: ['health-check'],
        clue: t`The tasks never get past Starting. Find out what Swarm is waiting for.`,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'Shutdown Complete'],
          ['node1', `docker service inspect ${name}`, `curl -f http://localhost/${path}`],
        ],
        remedy: t`This server answers at \`/\`. Correct the check with \`docker service update --health-cmd\`.`,
        goals: [{ say: t`Two ${name} tasks are running`, check: { held: { service: name, running: 2 }, seconds: 5 } }],
        solution: [`node1: docker service update -d --health-cmd "curl -f http://localhost/" ${name}`],
        debrief: [
          t`The health check requested \`/${path}\`, which does not exist on this server. A task that is not healthy stays in Starting, receives no traffic and is eventually replaced.`,
        ],
      };
    },
  },
];
