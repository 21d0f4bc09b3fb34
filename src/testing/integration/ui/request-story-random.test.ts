// @module-tag slow
/** In random clusters with faults, each step of a followed request is in the engine's own records, and follows its cause. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { withoutIds } from '../../../protocol/task-slot.ts';
import { followedIn } from '../../../ui/state/followed.ts';
import { packetShare } from '../../../ui/views/shared/request/request-trail.ts';
import { stepCaption } from '../../../ui/views/shared/request/step-caption.ts';
import { packetLabel } from '../../../ui/views/shared/request/step-labels.ts';
import { follow } from '../../fixtures/worker/following.ts';
import { Viewer } from '../../fixtures/worker/viewer.ts';

const node = fc.constantFrom('node2', 'node3');
const fault = fc.oneof(
  fc.record({ kind: fc.constantFrom('power-off', 'cable-cut', 'daemon-restart'), machine: node }),
  node.map((machine) => ({ kind: 'port-close', machine, port: 4789, protocol: 'udp' })),
);
const situation = fc.record({
  name: fc.constantFrom('voting-app', 'microservices', 'blog', 'first-swarm'),
  seed: fc.integer({ min: 1, max: 1e6 }),
  scaled: fc.array(fc.tuple(fc.nat(), fc.nat(4)), { maxLength: 2 }),
  faults: fc.array(fault, { maxLength: 2 }),
  seconds: fc.constantFrom(0, 1, 8, 40),
  entry: fc.constantFrom('localhost', 'node1', 'node2', 'node3'),
});

function marksOf(viewer) {
  const followed = followedIn(viewer);
  const { snapshot, time } = viewer;
  const [label, caption] = [packetLabel(followed, snapshot), stepCaption(followed, snapshot)];
  return { ...followed, label, caption, now: snapshot.now, share: packetShare(followed.step, time.storyMs) };
}

function expectInRecords({ steps, exchanges }, trace, events) {
  for (const [index, step] of steps.slice(0, -1).entries()) {
    const { kind, sender, receiver, tunnel, hops, way } = step;
    const { from, to, at, outcome } = trace.hops[step.exchange];
    const ends = [from, to].map((end) => end && { name: withoutIds(end.container), machine: end.machine });
    const [first, second] = ['reply', 'handover', 'poll'].includes(kind) ? ends.toReversed() : ends;
    if (kind !== 'drop' && first) expect(sender).toMatchObject(first);
    if (!['drop', 'enter', 'lookup', 'balance'].includes(kind) && second) expect(receiver).toMatchObject(second);
    if (kind === 'reply') expect(outcome.ok).toBe(true);
    if (kind === 'drop' && outcome?.ok) expect(hops.at(-1).result).toBe('dropped');
    if (tunnel) expect(way.map(({ machine }) => machine).join()).toContain(`${tunnel.from},${tunnel.to}`);
    const recorded = events.filter(({ kind, data }) => kind === 'packet.hop' && data.flow === hops[0]?.flow);
    if (step.exchange === 0 || recorded.length > 0)
      for (const { order: _, event, ...hop } of hops) expect(recorded.find(({ id }) => id === event).data).toEqual(hop);

    expect(step.at).toBeGreaterThanOrEqual(Math.max(at, steps[index - 1]?.at ?? 0));
    const arrivals = steps.slice(0, index).filter((one) => ['send', 'handover', 'poll'].includes(one.kind));
    if (sender.is === 'container') expect(arrivals.map((one) => one.receiver.ref)).toContain(sender.ref);
    if (step.exchange > 0) expect(arrivals.map((one) => one.exchange)).toContain(exchanges[step.exchange].cause);
  }
}

for (const [index, one] of (await fc.sample(situation, { seed: 1, numRuns: 8 })).entries())
  test(`request ${index}, in ${one.name}`, async () => {
    const viewer = await Viewer.of({ ...scenarioNamed(one.name), seed: one.seed }, { paused: true });
    const { services } = viewer.snapshot;
    for (const [which, count] of one.scaled)
      await viewer.run(`docker service scale -d ${services[which % services.length].name}=${count}`);
    await viewer.call({ call: 'advance', seconds: 20 });
    for (const each of one.faults) await viewer.fault(each);
    await viewer.call({ call: 'advance', seconds: one.seconds });
    const { eventCount } = viewer.snapshot;
    const [form, port] = [one.name === 'voting-app' ? '-d vote=a' : '', one.name === 'blog' ? 3001 : 80];
    const story = await follow(viewer, `curl -m 9 ${form} ${one.entry}:${port}`);

    const played = new Map();
    viewer.frameMs = 100;
    viewer.setTime({ playing: true });
    await viewer.until(
      () => played.set(viewer.time.storyMs, marksOf(viewer)) && followedIn(viewer).step.kind === 'recap',
    );
    expect(new Set([...played.values()].map((marks) => marks.index)).size).toBe(story.steps.length);
    const links = [];
    for (const [ms, marks] of [...played].reverse()) {
      await viewer.call({ call: 'seek-story', ms });
      expect(marksOf(viewer), 'rewound').toEqual(marks);
      if (marks.index === index % story.steps.length)
        links.push([await viewer.call({ call: 'share', view: '' }), marks]);
    }

    await viewer.call({ call: 'seek-story', ms: null });
    const { events } = await viewer.call({ call: 'events', from: eventCount, limit: 1e5 });
    expectInRecords(
      story,
      viewer.snapshot.network.traces.find(({ flow }) => flow === story.ref.flow),
      events,
    );

    const [[{ link }, marks]] = links;
    await viewer.call({ call: 'open', moment: { link } });
    expect(marksOf(viewer), 'linked').toEqual(marks);
  });
