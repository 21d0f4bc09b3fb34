/** Words how a service is played, for the page. `images/stand-in-reason.ts` has the same reasons for logs. */
import { t } from '@lingui/core/macro';
import { MAX_DEPENDENCY_BYTES } from '../../protocol/dependencies.ts';
import type { Imitation } from '../../protocol/execution.ts';
import type { StandInReason } from '../../protocol/stand-in-reason.ts';

/** Whole sentences. */
export function standInReasonText(reason: StandInReason): string {
  switch (reason.is) {
    case 'language': {
      const { name } = reason;
      return name ? t`${name} does not run here.` : t`Its program does not run here, because it is not for Node.js.`;
    }
    case 'package': {
      const { name } = reason;
      const megabytes = MAX_DEPENDENCY_BYTES / 1e6;
      if (reason.why === 'mongodb') return t`The package ${name} is for MongoDB, which is not simulated.`;
      if (reason.why === 'native') return t`The package ${name} has compiled code, and only JavaScript runs here.`;
      if (reason.why) return t`The package ${name} does not fit into the ${megabytes} MB that packages may take.`;
      return t`The package ${name} is not built in. Run “npm install” in your folder, and drop it again.`;
    }
    case 'command': {
      const { command } = reason;
      return t`“${command}” does not run here.`;
    }
    case 'missing-file': {
      const { file, mount, skippedBuild } = reason;
      if (mount)
        return t`It lacks ${file}. The folder that is mounted at ${mount} does not have it, and hides the image’s files.`;
      if (skippedBuild) return t`The build step “${skippedBuild}” does not run here, so it lacks ${file}.`;
      return t`It lacks ${file}, which may come from a build step that does not run here.`;
    }
    case 'software': {
      const { name } = reason;
      return t`${name} is not simulated.`;
    }
    case 'image':
      return t`Its image was not built here, so its code is unknown.`;
    case 'defined':
      return t`x-swarmscope or a label asks for a stand-in.`;
  }
}

export function imitationText({ of, base, lacks }: Imitation): string {
  if (of === 'page') return t`Your page is served from its text, without running its code.`;
  const text = of === 'shell' ? t`A simulated shell of ${base} runs its command.` : t`A model of ${base}.`;
  return lacks ? `${text} ${lackingText(lacks)}` : text;
}

/** For code that runs without the output of a build step. */
export const skippedBuildText = (skippedBuild: string): string =>
  t`The build step “${skippedBuild}” does not run here, so the files that it makes are missing.`;

/** For an imitation whose image lacks the output of a build step. */
export function lackingText(lacks: readonly string[]): string {
  const paths = lacks.join(', ');
  return t`It lacks ${paths}, because the build step that makes it does not run here.`;
}
