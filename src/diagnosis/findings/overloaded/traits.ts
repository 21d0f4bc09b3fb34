import { judgesRecap } from '../relations.ts';
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  harm: 'requests',
  outranksStory: judgesRecap,
  // An overload ends and begins again with each task that is replaced, whereas the finding about that lasts.
  yields: ({ subject }, findings) =>
    findings.some(
      (one) =>
        one.code === 'unhealthy' &&
        one.subject.id === subject.id &&
        one.figures.isOverloaded &&
        one.figures.stopped > 0,
    ),
};
