/**
 * Checks by experiment that the problem list's advice works. A seed picks a scenario and a few faults or mistakes. Each
 * resulting finding (an entry of the list) may have a remedy, which is followed in a copy of the cluster. Its commands
 * must succeed, the finding must end, and the findings listed as its effects must not last without another cause.
 */

import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Lesson } from '../../course/format/lesson.ts';
import { parseMove } from '../../course/format/move.ts';
import { ImpossibleMove } from '../../course/trials/move-player.ts';
import { findingTextOf, remedyOf } from '../../diagnosis/findings/finding-words.ts';
import { causeOf } from '../../diagnosis/findings/relations.ts';
import { isCommand, REMOVE_NODE } from '../../diagnosis/words/findings/remedy.ts';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import type { Finding } from '../../protocol/finding.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { nextMischief, pick } from './mischief.ts';
import { remedyMoves } from './remedy-moves.ts';

const SCENARIOS = ['first-swarm', 'first-swarm', 'first-swarm', 'voting-app', 'blog', '1+2', '2+1', '4+1'];
const WEB = ['node1: docker service create -d --name web --replicas 3 -p 80:80 nginx:1.26', 'clients 2', 'wait 12'];

/** A remedy has worked within this many seconds. That covers TCP's backoff, an election and a rolling update. */
const WORKS_WITHIN = 150;
const LOOKS_EVERY = 15;

export interface Experiment {
  /** The scenario, and the moves that lead to the problem list. */
  script: string[];
  remedies: number;
  violations: string[];
}

export async function experiment(seed: number): Promise<Experiment> {
  const random = new Random(seedStream(seed, 'classroom'));
  const scenario = pick(random, SCENARIOS);
  const player = await LessonPlayer.begin({ start: scenarioNamed(scenario) } as Lesson);
  const script = [`@${scenario}`];
  const play = async (move: string): Promise<void> => {
    if (await isPlayed(player, move)) script.push(move);
  };
  if (player.world.snapshot().services.length === 0) for (const move of WEB) await play(move);
  const undos: string[] = [];
  for (let left = random.between(2, 4); left > 0; left--) {
    const isUndoing = undos.length > 0 && random.chance(0.2);
    const [move, undo] = isUndoing ? [undos.shift()!] : nextMischief(random, player.world.snapshot(), `app${left}`);
    if (undo) undos.push(undo);
    await play(move);
    await play(`wait ${pick(random, left > 1 ? [0.4, 2, 6, 15, 30, 45] : [6, 20, 45, 60])}`);
  }
  const findings = findingsOf(player);
  const tried = new Map<string, Outcome>();
  const violations: string[] = [];
  for (const finding of findings) {
    const moves = remedyMoves(remedyOf(finding, findings), player.world.snapshot());
    if (moves.length === 0) continue;
    const outcome = tried.get(moves.join()) ?? (await follow(moves, player.fork()));
    tried.set(moves.join(), outcome);
    violations.push(...violationsOf(finding, findings, outcome).map((text) => `${text}\n  after ${moves.join('; ')}`));
  }
  return { script, remedies: tried.size, violations };
}

export const findingsOf = ({ world }: LessonPlayer): readonly Finding[] => diagnose(world, world.snapshot()).findings;

async function isPlayed(player: LessonPlayer, move: string): Promise<boolean> {
  try {
    await player.play(parseMove(move));
    return true;
  } catch (error) {
    if (error instanceof ImpossibleMove) return false;
    throw error;
  }
}

interface Outcome {
  /** The output of the first command that failed. */
  failure: string | null;
  /** The problem list at each look since. */
  lists: (readonly Finding[])[];
}

async function follow(moves: readonly string[], player: LessonPlayer): Promise<Outcome> {
  for (const move of moves) {
    // A student waits for an election that is under way.
    for (let left = 60; left > 0 && move.includes('{{leader}}') && isElecting(findingsOf(player)); left--)
      await player.pass(1);
    const result = await player.play(parseMove(move));
    if (result?.exit) return { failure: result.screen.join(' '), lists: [] };
  }
  const lists: (readonly Finding[])[] = [];
  for (let passed = 0; passed < WORKS_WITHIN && lists.at(-1)?.length !== 0; passed += LOOKS_EVERY) {
    await player.sandbox.runner.driver.advance(player.world.now + LOOKS_EVERY * 1e6);
    lists.push(findingsOf(player));
  }
  return { failure: null, lists };
}

const isElecting = (findings: readonly Finding[]): boolean => findings.some(({ code }) => code === 'no-leader');

function textOf(finding: Finding, findings: readonly Finding[]): string {
  const { symptom, cause, details, remedy } = findingTextOf(finding, findings);
  return `“${[symptom, cause, details, remedy].filter(Boolean).join(' ')}”`;
}

function rootOf(finding: Finding, findings: readonly Finding[]): Finding {
  const cause = causeOf(finding, findings);
  return cause ? rootOf(cause, findings) : finding;
}

/** Returns true for a finding that warns that commands may fail and nothing recovers. That excuses other remedies. */
const isHalting = ({ code, figures }: Finding): boolean =>
  ['quorum-lost', 'no-leader'].includes(code) ||
  ('disconnected' in figures && figures.disconnected !== undefined) ||
  (code === 'disk-full' && figures.isManager);

function violationsOf(finding: Finding, findings: readonly Finding[], { failure, lists }: Outcome): string[] {
  const quoted = textOf(finding, findings);
  const { remedy } = findingTextOf(finding, findings);
  const isHalted = findings.some((one) => one !== finding && isHalting(one));
  if (failure !== null) return isHalted ? [] : [`The remedy fails: ${quoted}\n  ${failure}`];
  const lasts = (list: readonly Finding[]): boolean =>
    list.some((one) => one.id === finding.id && findingTextOf(one, list).remedy === remedy);
  if (lists.every(lasts)) return [`The remedy changes nothing: ${quoted}`];
  const removesNode = remedyOf(finding, findings).some((step) => isCommand(step) && step.command === REMOVE_NODE);
  if (isHalted || removesNode) return [];
  // Checks that the effects of this finding that have no remedy of their own have ended with it.
  const finalList = lists.at(-1) ?? [];
  return findings.flatMap((effect) => {
    const { symptom, remedy: effectRemedy } = findingTextOf(effect, findings);
    if (effectRemedy !== '' || rootOf(effect, findings) !== finding) return [];
    const sameIn = (list: readonly Finding[]): Finding | undefined =>
      list.find((one) => findingTextOf(one, list).symptom === symptom);
    const later = sameIn(finalList);
    // Another cause may rightly take over, but not a further fault of the same node, or none at all.
    const isUnexplained =
      later &&
      [later.subject.id, finding.subject.id].includes(rootOf(later, finalList).subject.id) &&
      (later.cause === null || finding.subject.kind === 'node');
    return isUnexplained && lists.every(sameIn)
      ? `A result outlasts its cause: ${textOf(effect, findings)}\n  under ${quoted}\n  then ${textOf(later, finalList)}`
      : [];
  });
}
