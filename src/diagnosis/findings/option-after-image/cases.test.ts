// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the remedy frees the name first',
    moves: [docker('service create -d --name a nginx -p 81:80'), 'wait 20'],
    says: /Run docker service rm a\. Create it again/,
  },
  {
    name: 'the entry point fails on the option',
    moves: [docker('service create -d --name two nginx --replicas 3'), 'wait 30'],
    says: /^two\.1 keeps exiting with code 127\. --replicas came after the image/,
  },
  {
    name: 'the program ignores the option',
    moves: [docker('service create -d --name two example/app -p 81:80'), 'wait 30'],
    says: /^.*-p came after the image/,
  },
  {
    name: 'the option follows a command',
    moves: [docker('service create -d --name two alpine sh -c "sleep 999" --replicas=3'), 'wait 30'],
    says: /^.*--replicas came after the image/,
  },
  {
    name: 'a container of docker run has exited',
    moves: [docker('run -d nginx --name late'), 'wait 3'],
    says: /^--name came after the image/,
  },
  {
    name: 'a working program has an option of the same name',
    moves: [docker('service create -d --name who traefik/whoami --name a'), 'wait 20'],
    says: /^who /,
    never: /after the image/,
  },
  {
    name: 'the option has been taken out',
    moves: [
      docker('service create -d --name two nginx -d'),
      'wait 20',
      docker('service update -d --args "" two'),
      'wait 40',
    ],
    says: /^(?!.*after the image)/s,
  },
]);
