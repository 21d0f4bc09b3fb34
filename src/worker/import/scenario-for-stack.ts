/** Adds a stack to a scenario: its files, everything that it lacks, and the command that deploys it. */
import { t } from '@lingui/core/macro';
import { quoted } from '../../content/scenarios/recreate/swarm-commands.ts';
import type { ImportRequest } from '../../protocol/import.ts';
import type { Start } from '../../protocol/start.ts';
import { loginEnvironment } from '../../shell/shell.ts';
import { supplyHosts } from './hosts/supply-hosts.ts';
import { type LoadedStack, loadStack } from './load-stack.ts';
import type { Project } from './project.ts';
import { hasRoom } from './project-files.ts';
import { supplyExternals } from './supply-files.ts';

export interface StackScenario {
  start: Start;
  command: string;
  notes: string[];
}

export function scenarioForStack(
  swarm: Start,
  project: Project,
  request: ImportRequest,
  keepsNodes: boolean,
): StackScenario {
  const { choices = {}, nodes, seed } = request;
  const shell = loginEnvironment(swarm.hosts[0]!.name);
  const loaded = loadStack(project, (name) => shell.get(name), choices);
  const { name, variables, suppliedFiles } = loaded;
  const supplyNotes: string[] = [];
  const externals = supplyExternals(loaded.stack, swarm.requests ?? [], choices, supplyNotes);
  const requests = [...(swarm.requests ?? []), ...externals.requests];
  const files = new Map([...project.files, ...suppliedFiles.map((file) => [file.name, file.value] as const)]);
  let command = `docker stack deploy ${project.stackFiles.map((file) => `-c ${quoted(file)} `).join('')}${name}`;
  if (variables.values.size > 0) {
    let script = `${name}-variables.sh`;
    while (files.has(script) || !hasRoom(files, script)) script = `_${script}`;
    files.set(script, [...variables.values].map(([key, value]) => `export ${key}=${quoted(value)}\n`).join(''));
    command = `source ~/${script} && ${command}`;
  }
  const title = project.source === 'pasted' ? swarm.title : name;
  const hosts = supplyHosts(
    { ...swarm, title, ...(requests.length > 0 && { requests }), files: Object.fromEntries(files) },
    { specs: loaded.specs, choices, keepsNodes },
  );
  const imported = {
    name,
    stackFiles: project.stackFiles,
    assumptions: [...variables.assumptions, ...suppliedFiles, ...externals.assumptions, ...hosts.assumptions],
    ownFiles: [...project.files.keys()],
    request: {
      name: project.source,
      ...(project.swarm !== '' && { text: project.swarm }),
      ...(nodes && { nodes }),
      ...(seed !== undefined && { seed }),
      ...(Object.keys(choices).length > 0 && { choices }),
    },
  };
  const notes = [
    ...(project.offset === undefined ? [] : [...supplyNotes, ...notesForPaste(loaded)]),
    ...notesOnFiles(project, loaded),
  ];
  return { start: { ...hosts.start, imported }, command, notes };
}

/** `importSwarm(text)` tells of the placeholders in its notes. */
function notesForPaste({ suppliedFiles, variables }: LoadedStack): string[] {
  const names = suppliedFiles.map(({ name }) => name).join(', ');
  const variableNames = variables.assumptions.map(({ name }) => name).join(', ');
  return [
    ...(names ? [t`These files were not pasted, so they get placeholder contents: ${names}.`] : []),
    ...(variableNames ? [t`These variables are not set, so their values are assumed: ${variableNames}.`] : []),
  ];
}

function notesOnFiles({ stackFiles, candidates }: Project, { variables: { dotEnv } }: LoadedStack): string[] {
  const chosen = stackFiles.join(' + ');
  const others = [...new Set(candidates.flat())].filter((file) => !stackFiles.includes(file)).join(', ');
  return [
    ...(others ? [t`The stack is ${chosen}. These stack files are not deployed: ${others}.`] : []),
    ...(dotEnv
      ? [t`docker stack deploy does not read ${dotEnv}, so its variables are exported in the shell first.`]
      : []),
  ];
}
