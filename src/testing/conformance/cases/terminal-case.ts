/** A terminal case: commands typed on a fresh cluster, with patterns that their output must match. */
import { createSwarm, type Swarm } from '../../../node/library/index.ts';
import type { FaultArguments, FaultKind } from '../../../protocol/faults.ts';
import { captionOf } from '../../fixtures/ui/caption-reader.ts';

interface Patterns {
  expect?: string;
  reject?: string;
}

export type CaseStep =
  | { caption: Patterns }
  | { wait: number }
  | { import: string }
  | { fault: [FaultKind, ...FaultArguments<FaultKind>] }
  | ({ on: string; run: string; exit?: number } & Patterns);

export interface TerminalCase {
  id: string;
  /** Where the expected result comes from. */
  basis: string;
  start: string;
  /** Written into the home directory of every host that a step names. */
  files?: Record<string, string>;
  steps: CaseStep[];
}

/** Plays a case up to its first failing step. Returns what went wrong, or null. */
export async function playCase(testCase: TerminalCase, print?: (text: string) => void): Promise<string | null> {
  const swarm = await createSwarm({ start: testCase.start });
  await writeFiles(swarm, testCase);
  for (const [index, step] of testCase.steps.entries()) {
    const problem = await playStep(swarm, step, print);
    if (problem !== null) return `step ${index + 1} of ${testCase.steps.length}: ${problem}`;
  }
  return null;
}

async function writeFiles(swarm: Swarm, { files = {}, steps }: TerminalCase): Promise<void> {
  for (const host of new Set(steps.flatMap((step) => ('on' in step ? [step.on] : []))))
    for (const [name, text] of Object.entries(files)) await writeFile(swarm, host, name, text);
}

export async function writeFile(swarm: Swarm, host: string, name: string, text: string): Promise<void> {
  const encoded = Buffer.from(text).toString('base64');
  const command = `mkdir -p "$(dirname '${name}')" && echo '${encoded}' | base64 -d > '${name}'`;
  const { exit, screen } = await swarm.run(host, command);
  if (exit !== 0) throw new Error(`cannot write ${name} on ${host}: ${screen}`);
}

export async function playStep(swarm: Swarm, step: CaseStep, print?: (text: string) => void): Promise<string | null> {
  if ('wait' in step) {
    await swarm.time.advance(step.wait);
    return null;
  }
  if ('caption' in step) {
    const caption = captionOf(await swarm.snapshot());
    print?.(caption);
    const [problem] = mismatches(step.caption, caption);
    return problem ? `the caption ${problem}\n${caption}` : null;
  }
  if ('import' in step)
    return swarm.importSwarm(step.import).then(
      () => null,
      ({ message }: Error) => `import refused: ${message}`,
    );
  if ('fault' in step) {
    const [kind, ...args] = step.fault;
    const result = await swarm.fault(kind, ...args);
    return result.ok ? null : `fault refused: ${result.error.message}`;
  }
  const { exit, screen } = await swarm.run(step.on, step.run);
  const transcript = `${step.on}$ ${step.run}\n${screen}`;
  print?.(`${transcript}${exit === 0 ? '' : `\n[exit ${exit}]`}`);
  const problems = [
    step.exit !== undefined && exit !== step.exit && `exit ${exit}, not ${step.exit}`,
    ...mismatches(step, screen),
  ].filter(Boolean);
  return problems.length === 0 ? null : `${problems.join('; ')}\n${transcript}`;
}

function mismatches({ expect, reject }: Patterns, text: string): string[] {
  return [
    ...(expect && !new RegExp(expect, 'ms').test(text) ? [`lacks /${expect}/`] : []),
    ...(reject && new RegExp(reject, 'ms').test(text) ? [`has /${reject}/`] : []),
  ];
}
