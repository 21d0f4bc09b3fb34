// @module-tag slow
/** Breaks two or three things at once, and compares every count that the page would show in each second that follows. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { assess } from '../../../diagnosis/assessment/assess.ts';
import { findingTextOf } from '../../../diagnosis/findings/finding-words.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { captionOf } from '../../../ui/features/caption/caption-text.ts';
import { resolveSelection } from '../../../ui/features/inspector/subject.ts';
import { summaryOf } from '../../../ui/features/inspector/summary.ts';
import { serviceStatusIn } from '../../../ui/state/service-status.ts';
import { workloadsOf } from '../../../ui/views/application/workloads.ts';
import { raftOf } from '../../../ui/views/overview/model/raft-model.ts';
import { clientStatus } from '../../../ui/views/overview/sidebar/client-status.ts';
import { seeds } from '../../fixtures/seeds.ts';
import { CaptionReader, READER } from '../../fixtures/ui/caption-reader.ts';
import { planOf } from '../../fixtures/ui/overlapping-faults.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';
import { NarrationChecker } from '../../invariants/narration/narration-checker.ts';

/** What each part of the page says about one fact. A part that is silent on it has no entry. */
type Statements = [part: string, says: string][];

const stated = (part: string, text: string, pattern: RegExp): Statements =>
  [...text.replaceAll('\u00a0', ' ').matchAll(pattern)].map((match) => [part, match.slice(1).join('/')]);

/** The caption and the problem list, as text. */
function narrationOf(snapshot: Snapshot): Statements {
  const { lead, rest, remark } = captionOf(snapshot, READER);
  const { findings = [] } = snapshot;
  return [
    ['the caption', [lead, rest, remark].join(' ')],
    ...findings.map((finding): Statements[number] => {
      const { symptom, cause } = findingTextOf(finding, findings);
      return [`the problem ${finding.code}`, `${symptom} ${cause}`];
    }),
  ];
}

function runningTasks(snapshot: Snapshot, service: ServiceView, narration: Statements): Statements {
  const { id, name, desired } = service;
  const tiles = modelOf(snapshot).nodes.flatMap((node) => node.tiles);
  const drawn = tiles.filter(({ serviceId, look }) => serviceId === id && look === 'running').length;
  const inspector = summaryOf(snapshot, { kind: 'service', service }).status;
  const sentence = new RegExp(`\\b${name} (?:has|runs) (?:only )?(\\d+) of (?:its )?(\\d+) tasks`, 'g');
  return [
    ['Services', serviceStatusIn(snapshot, service).figure],
    ['Application', workloadsOf(snapshot, new Map()).find((one) => one.name === name)!.replicas!.figure],
    ['the Overview', `${drawn}/${desired}`],
    ...stated('the inspector', inspector, /(\d+) of (\d+) running/g),
    ...narration.flatMap(([part, text]) => stated(part, text, sentence)),
  ];
}

function allRunningTasks(snapshot: Snapshot): Statements {
  const phase = snapshot.story?.phase;
  if (phase?.is !== 'heartbeats') return [];
  const sum = snapshot.services.reduce((total, service) => total + serviceStatusIn(snapshot, service).count, 0);
  return [
    ['Services', String(sum)],
    ['the story', String(phase.running)],
  ];
}

function reachableManagers(snapshot: Snapshot): Statements {
  const swarm = resolveSelection(snapshot, [], 'swarm:quorum');
  if (swarm?.kind !== 'swarm') return [];
  const { members } = swarm.quorum;
  return [
    ['the inspector', `${members.filter(({ reachable }) => reachable).length}/${members.length}`],
    ...stated('the Overview', raftOf(snapshot)!.titles[0]!, /(\d+) of (\d+) manager/g),
    ...(snapshot.findings ?? []).flatMap(({ code, figures }): Statements => {
      // During TCP's backoff the figures count the managers that the links connect, and no text shows them.
      const quorum = (code === 'quorum-lost' || (code === 'no-leader' && !figures.isBackedOff)) && figures.quorum;
      return quorum ? [[`the problem ${code}`, `${quorum.reachable}/${quorum.total}`]] : [];
    }),
  ];
}

function clientsAreAnswered(snapshot: Snapshot, clients: ReturnType<typeof clientStatus>): Statements {
  const fails = snapshot.findings?.some(({ code, figures }) => code === 'requests-failing' && figures.from === null);
  return fails && clients.tone === 'good'
    ? [
        ['Clients', clients.text],
        ['the problem list', 'Requests fail'],
      ]
    : [];
}

test.each(seeds(6))('seed %i: every count on the page agrees with every other', async (seed) => {
  const { scenario, gaps, next } = planOf(seed);
  const reader = await CaptionReader.of(scenarioNamed(scenario));
  const { player } = reader;
  const { world } = player;
  const checker = new NarrationChecker(world);
  await player.play(parseMove('visitors 2'));
  await player.pass(10);
  const moves: string[] = [];
  const disagreements = new Set<string>();
  const compare = (fact: string, statements: Statements): void => {
    if (statements.some(([, says]) => says !== statements[0]![1]))
      disagreements.add(`${fact}: ${statements.map((one) => one.join(' says ')).join(', ')}`);
  };
  for (const gap of gaps) {
    moves.push(next(world.snapshot()).move);
    await player.play(parseMove(moves.at(-1)!));
    for (let left = Math.min(gap, 45); left > 0; left--) {
      await player.pass(Math.min(left, 1));
      checker.look();
      const snapshot = { ...world.snapshot(), ...reader.verdict };
      const narration = narrationOf(snapshot);
      for (const service of snapshot.services.filter(({ completed }) => completed === undefined))
        compare(service.name, runningTasks(snapshot, service, narration));
      compare('all tasks', allRunningTasks(snapshot));
      compare('the managers', reachableManagers(snapshot));
      compare('requests', clientsAreAnswered(snapshot, clientStatus(snapshot, { groups: [], interval: 1 })));
      // A copy shares no row with its predecessors, so it is assessed from nothing.
      expect(assess(snapshot)).toEqual(assess(structuredClone(snapshot)));
    }
  }
  expect([...disagreements], moves.join('; ')).toEqual([]);
});
