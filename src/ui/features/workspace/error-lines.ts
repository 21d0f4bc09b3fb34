/**
 * Finds the line of a folder's files that a failed build or a refused deployment is about. An error
 * that fits no file, or several, gets no line.
 */
import { linesOfService } from '../../actions/service-lines.ts';
import type { LineMark, WorkspaceState } from '../../state/workspace.ts';
import { isDockerfile, isYaml } from './languages.ts';

type Files = WorkspaceState['files'];

const linesOf = (text: string): string[] => text.split(/\r?\n/);
const onlyOne = (marks: LineMark[]): LineMark[] => (marks.length === 1 ? marks : []);
const withoutPrefix = (message: string): string => message.replace(/^Error response from daemon: /, '');

/** A failed step's own output is shown up to this many lines. */
const OUTPUT_LINES = 3;

/** `screen` is the output of the terminal in which `docker build` has failed with `message`. */
export function buildError(files: Files, message: string, screen: string): LineMark[] {
  const dockerfiles = Object.keys(files).filter(isDockerfile);
  const [, number, why = ''] = /parse error on line (\d+): (.*)/s.exec(message) ?? [];
  if (number) {
    const isMeant = (file: string): boolean => {
      const text = linesOf(files[file]!)[Number(number) - 1]?.trim() ?? '';
      const word = text.includes('<<') && why.includes('heredoc') ? 'heredoc' : text.split(/\s/)[0]!;
      return word !== '' && why.toLowerCase().includes(word.toLowerCase());
    };
    return onlyOne(dockerfiles.filter(isMeant).map((file) => ({ file, line: Number(number), message: why })));
  }
  const output = outputOfLastBuild(screen);
  const steps = output.flatMap((text) => /^Step \d+\/\d+ : (.*)/.exec(text)?.[1] ?? []);
  const ofStep = output.slice(output.findLastIndex((text) => text.startsWith('Step ')) + 1);
  const end = ofStep.findIndex((text) => text.includes(linesOf(withoutPrefix(message))[0]!));
  if (steps.length === 0 || end < 0) return [];
  const said = ofStep
    .slice(0, end)
    .filter((text) => text.trim() !== '' && !/^ ---> |^Removing intermediate/.test(text));
  const shown = [...(message.startsWith('The command') ? said.slice(0, OUTPUT_LINES) : []), withoutPrefix(message)];
  return onlyOne(
    dockerfiles.flatMap((file) => {
      const line = lineOfLastStep(files[file]!, steps);
      return line === null ? [] : { file, line, message: shown.join('\n') };
    }),
  );
}

/** Returns the lines from the last build's beginning to the next prompt, without colours. */
function outputOfLastBuild(screen: string): string[] {
  const start = screen.lastIndexOf('Step 1/');
  const lines = start < 0 ? [] : linesOf(screen.slice(start).replace(/\p{Cc}\[[\d;?]*[A-Za-z]/gu, ''));
  const prompt = lines.findIndex((text) => /^\s*\S+@\S+:\S*\$ /.test(text));
  return prompt < 0 ? lines : lines.slice(0, prompt);
}

/** Follows the printed steps through a Dockerfile, since two may read alike. Returns null if it lacks one of them. */
function lineOfLastStep(dockerfile: string, steps: readonly string[]): number | null {
  const bare = (text: string): string => text.replace(/\s/g, '').toLowerCase();
  const lines = linesOf(dockerfile).map(bare);
  let line = 0;
  for (const step of steps.map(bare)) {
    const begins = (text: string): boolean =>
      text === step || (/.[\\`]$/.test(text) && step.startsWith(text.slice(0, -1)));
    line = lines.findIndex((text, index) => index >= line && begins(text)) + 1;
    if (line === 0) return null;
  }
  return line;
}

/** The loader's errors are shown while the user types. This is for those that only the swarm can give. */
export function deployError(files: Files, message: string): LineMark[] {
  const [, service = '', why = ''] = /^failed to (?:create|update) service (\S+): (.*)/s.exec(message) ?? [];
  // Both the stack's name and the service's may have an underscore.
  const names = [...service.matchAll(/_/g)].map(({ index }) => service.slice(index + 1));
  return onlyOne(
    Object.keys(files)
      .filter(isYaml)
      .flatMap((file) => {
        const [lines] = names.flatMap((name) => linesOfService(files[file]!, name) ?? []);
        return lines ? { file, line: lines.line, message: withoutPrefix(why) } : [];
      }),
  );
}
