/** Checks that a recap agrees with the visitors' state, and reassures only if nothing is wrong for them. */
import type { Micros } from '../../../protocol/events.ts';
import type { Noticed } from '../../../protocol/story.ts';
import { type Claims, type Observation, SECOND } from './observation.ts';

export function visitorClaims(noticed: Noticed, startedAt: Micros, endedAt: Micros, { truth }: Observation): Claims {
  const { applications = [], troubles = [] } = truth.cluster.snapshot().visitors ?? {};
  const tallies = applications.flatMap((one) => one.tallies);
  const states = applications.flatMap(({ visits }) => visits.map(({ state }) => state));
  const isFailing = states.includes('fails') || states.includes('unreliable');
  const own = troubles.filter(({ from }) => from > startedAt - SECOND);
  if ('items' in noticed) {
    const field = noticed.is === 'uncounted' || noticed.is === 'missing' ? noticed.is : 'lost';
    return {
      'the visitors lack that many': tallies.some((one) => one.items === noticed.items && one[field] === noticed.count),
      'the loss began in this story': noticed.is !== 'lost' || own.some(({ kind }) => kind === 'lost'),
    };
  }
  if (noticed.is === 'failing') return { 'visits fail': isFailing };
  if (noticed.is === 'slow') return { 'visits are slow': states.includes('slow') };
  if (noticed.is === 'failed')
    return {
      'that many visits failed in this story':
        noticed.count <= own.reduce((sum, { kind, count }) => sum + (kind === 'failed' ? count : 0), 0),
    };
  return {
    'visits work': states.length > 0 && !isFailing,
    'the visitors lack nothing': tallies.every(({ uncounted, missing, lost }) => uncounted + missing + lost === 0),
    'the visitors had no trouble':
      !noticed.is.startsWith('nothing') || troubles.every(({ worsenedAt }) => worsenedAt <= startedAt),
    'the visitors had time to notice':
      !['nothing', 'intact'].includes(noticed.is) || truth.now - endedAt >= 15 * SECOND,
  };
}
