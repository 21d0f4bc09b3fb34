/** Times the calls that the page and `window.swarmscope` send to the worker's session, here without a browser. */
import { MAX_STEPS } from '../../../course/format/lesson-schema.ts';
import { draftOf, planOf } from '../../../course/keep/draft.ts';
import { createCluster } from '../../../images/clusters.ts';
import type { SavedSession } from '../../../sandbox/saved/saved-session.ts';
import { Replayer } from '../../../sandbox/simulation/recording.ts';
import { processorMs } from '../measurement.ts';
import { giveLecture, OWN_VALUES, pageSession, SIZES } from './lecture.ts';

const CHANGES = [{ name: 'quick', lines: ['docker swarm update --dispatcher-heartbeat 1s'] }];

export async function* inSession(): AsyncGenerator<[string, number]> {
  for (const size of SIZES) {
    const { call } = await giveLecture(size);
    const { link, file } = await call({ call: 'share', view: '', privateValues: true });
    const { start, inputs, at }: SavedSession = JSON.parse(file);
    const works = {
      'The engine alone, replaying': () => new Replayer(createCluster(start), inputs).playTo(at),
      Undo: () => call({ call: 'undo' }),
      Redo: () => call({ call: 'redo' }),
      Share: () => call({ call: 'share', view: '' }),
      Open: () => pageSession().call({ call: 'open', moment: { link } }),
      'What if': () => call({ call: 'what-if', question: { changes: CHANGES } }),
      async 'Keep as a lesson'() {
        const lecture = (await call({ call: 'read-lecture', run: '', privateValues: true })).lecture!;
        const draft = draftOf(lecture, 'A lecture');
        const chapters = draft.chapters.slice(0, MAX_STEPS);
        await call({ call: 'replay-lecture', run: '', plan: planOf(lecture, { ...draft, chapters }) });
      },
      async 'Events as JSON'() {
        await call({ call: 'mask', as: 'export', value: (await call({ call: 'events', limit: 50_000 })).events });
      },
    };
    for (const [name, work] of Object.entries(works)) yield [`${name}: ${size.name}`, await processorMs(work)];
  }
  for (const [name, lines] of Object.entries(OWN_VALUES)) {
    const teacher = await giveLecture(SIZES[0]!, lines);
    yield [`Share: 30 own values, ${name}`, await processorMs(() => teacher.call({ call: 'share', view: '' }))];
  }
}
