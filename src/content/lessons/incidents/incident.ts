/**
 * Troubleshooting exercises. An incident number seeds the choice of a fault, of names and of nodes. Each incident is a
 * lesson of three steps: name the cause, fix it, and read the debrief.
 */
import { t } from '@lingui/core/macro';
import { lessonScenario } from '../../scenarios/lesson-scenario.ts';
import type { Block, Text } from '../blocks.ts';
import { type Lesson, piecesOf, type Step } from '../lesson.ts';
import { moveOf } from '../move.ts';
import { type CauseId, causes } from './causes.ts';
import { containerFaults } from './container-faults.ts';
import type { Exercise, Finding, Kind } from './kind.ts';
import { networkFaults } from './network-faults.ts';
import { nodeFaults } from './node-faults.ts';
import { pointsFor } from './points.ts';
import { Rng } from './rng.ts';
import { schedulingFaults } from './scheduling-faults.ts';
import { storageFaults } from './storage-faults.ts';

export interface Incident extends Lesson {
  /** 1 to 3. */
  level: number;
  /** The causes that count as correct. */
  causes: readonly [CauseId, ...CauseId[]];
  findings: readonly Finding[];
}

/** Incident numbers are below this limit. */
export const INCIDENTS = 1_000_000;

const kinds: readonly Kind[] = [
  ...nodeFaults,
  ...schedulingFaults,
  ...containerFaults,
  ...storageFaults,
  ...networkFaults,
];

/** Returns the kinds of incident of one level (1 to 3), or of all levels. */
export function incidentKinds(level?: number): readonly string[] {
  return kinds.filter((kind) => level === undefined || kind.level === level).map(({ id }) => id);
}

/** Returns the incident with this number, optionally restricted to one level. */
export function incident(number: number, level?: number): Incident {
  return incidentOf(new Rng(number).of(incidentKinds(level)), number);
}

/** Returns the incident with an id of the form `incident-NUMBER-KIND`, if there is one. */
export function incidentWithId(id: string): Incident | undefined {
  const [, number, kind = ''] = /^incident-(\d{1,6})-([\w-]+)$/.exec(id) ?? [];
  return incidentKinds().includes(kind) ? incidentOf(kind, Number(number)) : undefined;
}

/** Returns the incident of the given kind that this number generates. */
export function incidentOf(id: string, number: number): Incident {
  const kind = kinds.find((each) => each.id === id);
  if (!kind) throw new Error(`no incident: ${id}`);
  const rng = new Rng(number);
  // The first draw chose the kind.
  rng.below(1000);
  const exercise = kind.draw(rng);
  const title = t`Incident ${number}`;
  return {
    id: `incident-${number}-${id}`,
    title,
    about: exercise.symptom,
    start: lessonScenario(title, { seed: 1 + (number % 1000), ...exercise.cluster }),
    setup: exercise.setup,
    steps: [diagnosis(exercise, kind.level), repair(exercise), debrief(exercise)],
    level: kind.level,
    causes: exercise.causes,
    findings: exercise.findings,
  };
}

/** Returns the day's incident number, which is the same for everybody. */
export function incidentOfDay(unixMs: number): number {
  const day = Math.floor(unixMs / 86_400_000);
  return new Rng(day).below(INCIDENTS);
}

const inline = (text: string): Text => piecesOf(text).filter((piece) => piece.kind !== 'move');
const paragraph = (text: string): Block => ({ kind: 'paragraph', text: inline(text) });

function diagnosis({ symptom, host = 'node1', clue, findings }: Exercise, level: number): Step {
  const points = pointsFor(level, 0);
  return {
    title: t`Find the cause`,
    text: [],
    blocks: [
      paragraph(t`A colleague reports:`),
      { kind: 'note', text: inline(symptom) },
      paragraph(t`Investigate in the terminal, as you would on a real swarm. Then name the cause.`),
      paragraph(
        t`Your first fix earns up to ${points} points. Hints are free; wrong guesses and a slow diagnosis cost points.`,
      ),
    ],
    panels: ['terminal'],
    host,
    clues: [clue, ...findings.map(([host, command]) => t`Run \`${command}\` on ${host}.`)],
  };
}

function repair({ causes: [cause], reminder, remedy, commands, buttons, goals, solution }: Exercise): Step {
  const { label } = causes[cause];
  return {
    title: t`Fix it`,
    text: [],
    blocks: [
      { kind: 'note', text: inline(t`The cause: ${label}.`) },
      paragraph(t`The views now show everything again. Repair the swarm with the terminal or the buttons.`),
      ...(reminder ? [paragraph(reminder)] : []),
      ...(buttons ? [{ kind: 'buttons', moves: buttons.map(moveOf) } as const] : []),
    ],
    goals,
    clues: commands ? [remedy, commands] : [remedy],
    solution,
  };
}

function debrief({ debrief: paragraphs, findings }: Exercise): Step {
  const items = findings.map(([host, command, output]) => inline(t`\`${command}\` on ${host} showed \`${output}\`.`));
  return {
    title: t`What happened`,
    text: [],
    blocks: [...paragraphs.map(paragraph), paragraph(t`How to find it:`), { kind: 'list', ordered: true, items }],
  };
}
