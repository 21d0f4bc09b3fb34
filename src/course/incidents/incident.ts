/**
 * Troubleshooting exercises. An incident number seeds the choice of a fault, of names and of nodes. Each incident is a
 * lesson of three steps: name the cause, fix it, and read the debrief. No id names the fault.
 */
import { t } from '@lingui/core/macro';
import { lessonScenario } from '../../content/scenarios/lesson-scenario.ts';
import type { Block, Text } from '../format/blocks.ts';
import { type Lesson, type Step, splitParagraph } from '../format/lesson.ts';
import { parseMove } from '../format/move.ts';
import { type CauseId, causes } from './causes.ts';
import { containerFaults } from './container-faults.ts';
import { DEPLOY_INTRANET, type FalseLead, falseLeads, INTRANET_FILES, intranetRunsGoal } from './false-leads.ts';
import type { Evidence, Exercise, IncidentKind } from './kind.ts';
import { networkFaults } from './network-faults.ts';
import { nodeFaults } from './node-faults.ts';
import { hintCost, pointsFor } from './points.ts';
import { type FixRecord, type Review, type ReviewRule, reviewFix } from './review.ts';
import { Rng } from './rng.ts';
import { schedulingFaults } from './scheduling-faults.ts';
import { storageFaults } from './storage-faults.ts';

export interface Incident extends Lesson {
  kind: string;
  /** 1 to 3. */
  level: number;
  /** The causes that count as correct. */
  causes: readonly [CauseId, ...CauseId[]];
  findings: readonly Evidence[];
  falseLead: FalseLead | null;
  /** The id under which earlier versions recorded it as fixed. */
  formerId?: string;
  /** The paragraphs of its steps that explain its points. */
  pointRules: readonly Block[];
  review(record: FixRecord): Review;
}

export const isIncident = (lesson: Lesson): lesson is Incident => 'causes' in lesson;

/** Removes the paragraphs about points, for an assignment, which has its own scoring. */
export function withoutPointRules(generated: Incident): Incident {
  const steps = generated.steps.map(({ blocks = [], ...step }) => ({
    ...step,
    blocks: blocks.filter((block) => !generated.pointRules.includes(block)),
  }));
  return { ...generated, steps };
}

/** Incident numbers are below this limit. */
export const INCIDENT_COUNT = 1_000_000;

/** The positions of an incident's steps. */
export const INCIDENT_STEPS = { diagnosis: 0, repair: 1, debrief: 2 } as const;

/** Links depend on the length and the order of this list. */
const kinds: readonly IncidentKind[] = [
  ...nodeFaults,
  ...schedulingFaults,
  ...containerFaults,
  ...storageFaults,
  ...networkFaults,
];

/** The names of the levels in an id. */
const LEVELS = ['easy', 'medium', 'hard'];

const kindsOf = (level?: number): IncidentKind[] => kinds.filter((kind) => level === undefined || kind.level === level);

/** Returns the ids of all kinds of incident. */
export function incidentKinds(): readonly string[] {
  return kinds.map(({ id }) => id);
}

/** Returns the incident with this number, optionally restricted to one level. */
export function incident(number: number, level?: number): Incident {
  const rng = new Rng(number);
  const kind = rng.pick(kindsOf(level));
  const exercise = kind.generate(rng);
  const { falseLeads: suitableLeads, falseLeadHost, host = 'node1' } = exercise;
  const lead = suitableLeads ? falseLeads[rng.pick(suitableLeads)](falseLeadHost ?? host) : null;
  const id = level === undefined ? `incident-${number}` : `incident-${number}-${LEVELS[level - 1]}`;
  const generated = lessonOf(id, number, kind, lead ? withDistractions(exercise, lead) : exercise, lead);
  return { ...generated, start: { ...generated.start, standIns: [] } };
}

/** Returns an incident of one kind, without other services or a false lead, as old links and sessions expect. */
export function plainIncident(kindId: string, number: number): Incident {
  const position = incidentKinds().indexOf(kindId);
  const kind = kinds[position];
  if (!kind) throw new Error(`no incident: ${kindId}`);
  const rng = new Rng(number);
  // Skips the random number with which `incident` chooses the kind.
  rng.below(1000);
  const generated = lessonOf(`incident-${number}-${position + 1}`, number, kind, kind.generate(rng), null);
  return { ...generated, formerId: `incident-${number}-${kindId}` };
}

/**
 * Reads `incident-NUMBER` and `incident-NUMBER-LEVEL`. In place of the level, the name or the position of a kind gives
 * its plain incident.
 */
export function incidentWithId(id: string): Incident | undefined {
  const [, digits, suffix] = /^incident-(\d{1,6})(?:-([\w-]+))?$/.exec(id) ?? [];
  if (digits === undefined) return undefined;
  const number = Number(digits);
  if (suffix === undefined) return incident(number);
  if (LEVELS.includes(suffix)) return incident(number, LEVELS.indexOf(suffix) + 1);
  const kind = kinds.find((each, index) => suffix === each.id || suffix === String(index + 1));
  return kind && plainIncident(kind.id, number);
}

function withDistractions(exercise: Exercise, lead: FalseLead): Exercise {
  const { cluster, setup, goals, solution, createsSwarm, assess } = exercise;
  const surroundings = [DEPLOY_INTRANET, 'wait 15', ...lead.setup];
  const falseLeadRule: ReviewRule = { on: lead.removal, is: 'unneeded', why: t`The false lead needed no repair.` };
  return {
    ...exercise,
    cluster: { ...cluster, files: { ...cluster.files, ...INTRANET_FILES } },
    setup: createsSwarm ? [...setup, ...surroundings] : [...surroundings, ...setup],
    goals: [...goals, intranetRunsGoal],
    ...(createsSwarm && {
      reminder: t`The stack \`intranet\` was deployed from \`intranet.yaml\` on node1. A new swarm starts without it.`,
      solution: [...solution, DEPLOY_INTRANET],
    }),
    assess(outcome) {
      const { remains, rules } = assess(outcome);
      return { remains, rules: [...rules, falseLeadRule] };
    },
  };
}

function lessonOf(
  id: string,
  number: number,
  kind: IncidentKind,
  exercise: Exercise,
  falseLead: FalseLead | null,
): Incident {
  const { level } = kind;
  const title = t`Troubleshooting ${number}`;
  const rules = pointRules(level);
  return {
    id,
    title,
    about: exercise.symptom,
    start: lessonScenario(title, { seed: 1 + (number % 1000), ...exercise.cluster }),
    setup: exercise.setup,
    steps: [
      diagnosis(exercise, rules.diagnosis, falseLead),
      repair(exercise, rules.repair),
      debrief(exercise, falseLead),
    ],
    pointRules: [...rules.diagnosis, ...rules.repair],
    kind: kind.id,
    level,
    causes: exercise.causes,
    findings: exercise.findings,
    falseLead,
    review: (record) => reviewFix(exercise.assess, record),
  };
}

/** Returns the day's incident number, which is the same for everybody. */
export function incidentOfDay(unixMs: number): number {
  const day = Math.floor(unixMs / 86_400_000);
  return new Rng(day).below(INCIDENT_COUNT);
}

const inline = (text: string): Text => splitParagraph(text).filter((piece) => piece.kind !== 'move');
const paragraph = (text: string): Block => ({ kind: 'paragraph', text: inline(text) });

function pointRules(level: number): Record<'diagnosis' | 'repair', Block[]> {
  const [points, cost] = [pointsFor(level, 0), hintCost(level)];
  const earning =
    cost > 0
      ? t`Your first fix earns up to ${points} points. Each hint costs ${cost}; wrong guesses and a slow diagnosis cost points too.`
      : t`Your first fix earns up to ${points} points. Hints are free; wrong guesses and a slow diagnosis cost points.`;
  return {
    diagnosis: [paragraph(earning)],
    repair: cost > 0 ? [paragraph(t`Each hint still costs ${cost} points.`)] : [],
  };
}

function diagnosis(
  { symptom, host = 'node1', clue, findings }: Exercise,
  rules: Block[],
  lead: FalseLead | null,
): Step {
  return {
    title: t`Find the cause`,
    text: [],
    blocks: [
      paragraph(t`A colleague reports:`),
      { kind: 'note', text: inline(lead?.remark ? `${symptom} ${lead.remark}` : symptom) },
      paragraph(t`Investigate in the terminal, as you would on a real swarm. Then name the cause.`),
      ...rules,
    ],
    panels: ['terminal'],
    host,
    clues: [clue, ...findings.map(([host, command]) => t`Run \`${command}\` on ${host}.`)],
  };
}

function repair(exercise: Exercise, rules: Block[]): Step {
  const { reminder, remedy, commands, buttons, goals, hints = [], solution, wrong } = exercise;
  const { label } = causes[exercise.causes[0]];
  return {
    title: t`Fix it`,
    text: [],
    blocks: [
      { kind: 'note', text: inline(t`The cause: ${label}.`) },
      paragraph(t`The views now show everything again. Repair the swarm with the terminal or the buttons.`),
      ...(reminder ? [paragraph(reminder)] : []),
      ...rules,
      ...(buttons ? [{ kind: 'buttons', moves: buttons.map(parseMove) } as const] : []),
    ],
    goals,
    hints,
    clues: commands ? [remedy, commands] : [remedy],
    solution,
    wrong,
  };
}

function debrief({ debrief: paragraphs, findings }: Exercise, lead: FalseLead | null): Step {
  const harmless = lead?.explanation;
  const items = findings.map(([host, command, output]) => inline(t`\`${command}\` on ${host} showed \`${output}\`.`));
  return {
    title: t`What happened`,
    text: [],
    blocks: [
      ...paragraphs.map(paragraph),
      ...(harmless ? [paragraph(t`The false lead: ${harmless}`)] : []),
      paragraph(t`How to find it:`),
      { kind: 'list', ordered: true, items },
    ],
  };
}
