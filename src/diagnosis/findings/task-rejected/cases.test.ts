// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a registry has lost the image',
    moves: [
      docker('service create --name registry -p 5000:5000 registry:2'),
      docker('pull nginx'),
      docker('tag nginx 127.0.0.1:5000/shop'),
      docker('push 127.0.0.1:5000/shop'),
      docker('service update --force registry'),
      docker('service create -d --name shop --constraint node.role==worker 127.0.0.1:5000/shop'),
      'wait 40',
    ],
    says: /the registry at 127\.0\.0\.1:5000 is not running, or does not have it.*same volume/s,
    never: /misspelt/,
  },
  {
    name: 'a node has a bridge with the name of the overlay',
    moves: [
      docker('network create edge', 4),
      docker('network create -d overlay edge'),
      docker('service create -d --name g --mode global --network edge nginx'),
      'wait 15',
    ],
    says: /node4 probably has a local network with the name of the task's overlay.*docker network ls/s,
  },
  {
    name: 'a command and its arguments are quoted together',
    moves: [docker('service create -d --name p alpine "sleep 1000"'), 'wait 20'],
    says: /^p\.1 cannot be started\. The quoted "sleep …" is taken as one program's name.*\n.*remove the quotes/,
  },
  {
    name: 'a container holds the port of a global service',
    moves: [
      docker('run -d -p 81:80 nginx', 4),
      docker('service create -d --name g --mode global -p mode=host,published=81,target=80 nginx'),
      'wait 15',
    ],
    says: /^g on node4 cannot be started\. Something else on node4 already uses/,
  },
  {
    name: 'a full disk is freed before the next attempt',
    moves: [
      '!disk-full node4',
      docker('service create -d --name r --constraint node.hostname==node4 redis'),
      'wait 20',
      '!disk-mend node4',
      'wait 1',
    ],
    says: /The disk of node4 was full at the last attempt/,
    never: /Check the name/,
  },
  {
    name: 'an image is mistyped while one disk is full',
    moves: ['!disk-full node4', docker('service create -d --name api --replicas 5 ngnix'), 'wait 40'],
    says: /did you mean nginx/,
    never: /\d{2}\.\d {2}.*cannot be started\. The disk/,
  },
  {
    name: 'an image is mistyped on the only node, whose disk is full',
    moves: [
      '!disk-full node4',
      docker('service create -d --name a --constraint node.hostname==node4 ngnix'),
      'wait 10',
    ],
    says: /did you mean nginx/,
  },
  {
    name: 'the name of an NFS server does not resolve',
    moves: [
      docker(
        'service create -d --name n --mount src=share,dst=/d,volume-opt=type=nfs,volume-opt=device=:/srv,volume-opt=o=addr=nas nginx',
      ),
      'wait 10',
    ],
    says: /cannot mount the NFS volume.*A volume keeps the options/,
  },
  {
    name: 'a rejection is not dated from before a task that ran',
    moves: [
      'node2: sudo mkdir /data',
      docker('service create -d --name b --mount type=bind,src=/data,dst=/data --constraint node.role==manager nginx'),
      'wait 13',
      docker('node update --availability drain node2'),
      'wait 30',
    ],
    says: /cannot be started/,
    age: ['task-rejected', 29],
  },
  {
    name: 'a typo meets a full disk',
    start: 'voting-app',
    moves: ['!disk-full node2', 'wait 4', docker('service update -d --image ngnix worker'), 'wait 8'],
    says: /did you mean nginx/,
    never: /on a node whose disk was full/,
  },
]);
