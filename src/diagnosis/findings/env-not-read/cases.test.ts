// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: '.env names the server of a volume',
    moves: [
      `node1: echo NFS=node3 > .env; printf 'services:\\n  a:\\n    image: nginx\\n    volumes: ["data:/d"]\\nvolumes:\\n  data:\\n    driver_opts: {type: nfs, o: "addr=$NFS", device: ":/srv"}\\n' > s.yml`,
      docker('stack deploy -d -c s.yml s'),
      'wait 5',
    ],
    says: /did not read \.env to fill in NFS/,
  },
]);
