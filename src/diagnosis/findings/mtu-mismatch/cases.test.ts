// @module-tag slow
import { testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: "the ingress network's MTU is too large",
    moves: ['!mtu node4 1000'],
    says: /While no service publishes a port, remove ingress.*--ingress/,
  },
]);
