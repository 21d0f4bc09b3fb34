/** Troubleshooting exercises (see `kind.ts`) in which an image cannot be used, or its container does not stay up. */
import { t } from '@lingui/core/macro';
import { web } from '../../content/scenarios/lesson-scenario.ts';
import type { Check } from '../format/check.ts';
import { afterActions, answersGoal, inTaskOf, listensGoal, runsGoal, staysUpGoal } from './goals.ts';
import { FIVE_NODES, type IncidentKind, SERVICE_NAMES } from './kind.ts';

export const containerFaults: readonly IncidentKind[] = [
  {
    id: 'bad-image',
    level: 1,
    generate(rng) {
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
          runsGoal('web', replicas, 'nginx'),
          { say: t`No update of \`web\` is in progress`, check: { not: { service: 'web', update: 'updating' } } },
          answersGoal('web', 80),
        ],
        solution: ['node1: docker service rollback web'],
        wrong: [
          [`node1: docker service scale -d web=${replicas - 1}`],
          ['node1: docker service update -d --image httpd:2 web'],
          ['node1: docker service update -d --force web'],
        ],
        assess: ({ values }) => ({
          remains:
            values('service web', 'image').includes('nginx-missing:1.28') &&
            t`\`web\` still names an image that does not exist.`,
          rules: [{ on: 'service web image', is: 'fix' }],
        }),
        debrief: [
          t`The update named an image that does not exist. Swarm stopped one old task, its replacement was rejected, and the update paused, which spared the other tasks.`,
        ],
      };
    },
  },
  {
    id: 'wrong-platform',
    level: 1,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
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
        goals: [
          {
            say: t`\`${name}\` has been running two tasks of nginx for 5 seconds`,
            check: {
              all: [
                { any: ['nginx', 'amd64/nginx', 'arm64v8/nginx'].map((image) => ({ service: name, image })) },
                { held: { service: name, running: 2 }, seconds: 5 },
              ],
            },
          },
        ],
        solution: [`node1: docker service update -d --image nginx:1.26 ${name}`],
        wrong: [
          [`node1: docker service update -d --image redis:7 ${name}`],
          [`node1: docker service scale -d ${name}=0`],
          [`node1: docker service update -d --image arm64v8/nginx:1.27 ${name}`],
        ],
        assess: ({ values }) => ({
          remains:
            values(`service ${name}`, 'image').some((image) => image.startsWith('arm64v8/')) &&
            t`The image still runs on none of the five x86 nodes.`,
          rules: [
            { on: `service ${name} image`, is: 'fix' },
            { on: 'node \\S+ created', is: 'workaround' },
          ],
        }),
        debrief: [
          t`The image was built only for ARM, like the laptop, and all nodes are x86. Docker records an image's platforms in the service, and the scheduler skips the nodes that match none.`,
        ],
      };
    },
  },
  {
    id: 'registry-auth',
    level: 2,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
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
        goals: [
          runsGoal(name, 3, image),
          { say: t`The registry still requires a login`, check: { request: 'http://node1:5000/v2/', status: 401 } },
        ],
        solution: [`node1: docker service update -d --with-registry-auth ${name}`],
        wrong: [
          [`node1: docker service update -d --image nginx:1.26 ${name}`],
          [`node1: docker service update -d --constraint-add node.role==manager ${name}`],
          ['node2', 'node3'].map((node) => `${node}: docker login -u deploy -p sesame 127.0.0.1:5000`),
          [
            'node1: docker service update -d --env-rm REGISTRY_AUTH --env-rm REGISTRY_AUTH_HTPASSWD_PATH --env-rm REGISTRY_AUTH_HTPASSWD_REALM registry',
            'wait 20',
            `node1: docker push ${image}`,
          ],
        ],
        assess: ({ values }) => ({
          remains:
            values(`service ${name}`, 'with-registry-auth').length === 0 &&
            t`The service still has no login, so a new node or a new version would fail in the same way.`,
          rules: [
            { on: `service ${name} with-registry-auth`, is: 'fix' },
            { on: 'host node[23] pulled', is: 'workaround', when: ({ added }) => added.includes(image) },
          ],
        }),
        falseLeads: ['telnet-rule', 'second-address'],
        falseLeadHost: 'node2',
        debrief: [
          t`The registry requires a login, and \`docker login\` stores it only for one client. Each node pulls for itself, so the workers were refused. node1 already had the image. \`--with-registry-auth\` sends the login along with the service.`,
        ],
      };
    },
  },
  {
    id: 'crash-loop',
    level: 2,
    generate(rng) {
      const name = rng.pick(['db', 'store', 'ledger']);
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
        goals: [staysUpGoal(name, 'postgres', 8), listensGoal(t`PostgreSQL accepts connections`, name, 5432)],
        solution: [`node1: docker service update --env-add POSTGRES_PASSWORD=secret ${name}`],
        wrong: [
          [`node1: docker service update -d --image redis:7 ${name}`],
          [`node1: docker service update -d --entrypoint "sleep infinity" ${name}`],
          [`node1: docker service update -d --restart-condition none ${name}`],
        ],
        assess: ({ values }) => ({
          remains:
            !values(`service ${name}`, 'env').some((variable) => /^POSTGRES_PASSWORD(_FILE)?=./.test(variable)) &&
            t`The superuser still has no password.`,
          rules: [
            {
              on: `service ${name} env`,
              is: 'workaround',
              when: ({ added }) => added.includes('POSTGRES_HOST_AUTH_METHOD=trust'),
              why: t`With \`trust\`, anyone who reaches the database can log in.`,
            },
            { on: `service ${name} env`, is: 'fix' },
            { on: `secret \\S+ created|service ${name} secret`, is: 'step' },
          ],
        }),
        falseLeads: ['old-kill', 'drained-manager', 'old-rollback'],
        debrief: [
          t`The image requires a superuser password and exits without one. Swarm started a new task every few seconds, but a restart cannot supply a missing setting.`,
        ],
      };
    },
  },
  {
    id: 'out-of-memory',
    level: 2,
    generate(rng) {
      const name = rng.pick(['db', 'store', 'ledger']);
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
        goals: [staysUpGoal(name, 'mysql', 8), listensGoal(t`MySQL accepts connections`, name, 3306)],
        solution: [`node1: docker service update -d --limit-memory 1G ${name}`],
        wrong: [
          [`node1: docker service update -d --image redis:7 ${name}`],
          [`node1: docker service update -d --entrypoint "sleep infinity" ${name}`],
          [`node1: docker service update -d --limit-memory 64M ${name}`],
        ],
        assess: ({ values }) => ({
          remains: values(`service ${name}`, 'limit-memory').includes('32MiB') && t`The limit is still 32 MiB.`,
          rules: [
            {
              on: `service ${name} limit-memory`,
              is: 'fix',
              when: ({ added }) => added.length === 0,
              why: t`Without any limit, it can take all the memory of its node.`,
            },
            { on: `service ${name} limit-memory`, is: 'fix' },
          ],
        }),
        falseLeads: ['old-rollback', 'drained-manager', 'idle-service'],
        debrief: [
          t`MySQL needs far more than its limit of 32 MiB, so the kernel killed it each time. Exit code 137 is 128 plus 9, the number of SIGKILL, which leaves a program no chance to log an error.`,
        ],
      };
    },
  },
  {
    id: 'never-healthy',
    level: 2,
    generate(rng) {
      const name = rng.pick(SERVICE_NAMES);
      const path = rng.pick(['healthz', 'status', 'ping']);
      const probe = `curl -f http://localhost/${path}`;
      const isUp = runsGoal(name, 2, 'nginx').check;
      // The first check is a real one, so it is enough to give the server the page that it requests.
      const isChecked: Check = {
        any: [
          { inspect: `/services/${name}`, field: 'Spec.TaskTemplate.ContainerSpec.Healthcheck.Test', is: probe },
          afterActions([inTaskOf(name, 'rm -rf /usr/share/nginx/html'), 'wait 100'], {
            happened: 'container.health',
            where: { status: 'unhealthy' },
          }),
        ],
      };
      return {
        cluster: FIVE_NODES,
        setup: [
          `node1: docker service create -d --name ${name} --replicas 2 -p 80:80 --health-cmd "${probe}" --health-interval 4s --health-retries 2 nginx:1.26`,
          'wait 30',
        ],
        symptom: t`The containers of \`${name}\` start, but port 80 never responds.`,
        causes: ['health-check'],
        clue: t`The tasks never get past Starting. Find out what Swarm is waiting for.`,
        findings: [
          ['node1', `docker service ps --no-trunc ${name}`, 'Shutdown Complete'],
          ['node1', `docker service inspect ${name}`, probe],
        ],
        remedy: t`This server answers at \`/\`. Correct the check with \`docker service update --health-cmd\`.`,
        goals: [
          {
            say: t`Two tasks of nginx run as \`${name}\` and answer on port 80`,
            check: { all: [isUp, answersGoal(name, 80).check] },
          },
          { say: t`A task becomes unhealthy if it loses its pages`, check: { all: [isUp, isChecked] } },
        ],
        hints: [
          {
            when: { all: [isUp, { not: isChecked }] },
            say: t`The tasks run, but Swarm would not notice if one stopped serving pages. Give them a health check that requests a page and fails on an error.`,
          },
        ],
        solution: [`node1: docker service update -d --health-cmd "curl -f http://localhost/" ${name}`],
        wrong: [
          [`node1: docker service update -d --no-healthcheck ${name}`],
          [`node1: docker service update -d --health-cmd "${probe} || true" ${name}`],
          [`node1: docker service update -d --health-retries 100 ${name}`],
        ],
        assess({ values }) {
          const isSame = values(`service ${name}`, 'health-cmd').includes(probe);
          return {
            remains: false,
            rules: [
              { on: `service ${name} health-cmd`, is: 'fix', when: ({ added }) => added.length > 0 },
              { on: `service ${name} health-cmd`, is: 'harmful', why: t`Swarm no longer notices a broken task.` },
              { on: `service ${name} (config|mount)`, is: 'fix', when: () => isSame },
              { on: 'config \\S+ created', is: 'step', when: () => isSame },
            ],
          };
        },
        falseLeads: ['telnet-rule', 'old-kill', 'drained-manager'],
        debrief: [
          t`The health check requested \`/${path}\`, which does not exist on this server. A task that is not healthy stays in Starting, receives no traffic and is eventually replaced.`,
        ],
      };
    },
  },
];
