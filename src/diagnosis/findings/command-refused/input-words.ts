/** Explains the errors that occur before a command reaches the swarm: those of the shell, a file or the client. */
import { t } from '@lingui/core/macro';
import type { Explanation } from '../../words/findings/words.ts';

type InputError =
  | 'misfit'
  | 'empty-list'
  | 'swarm-object'
  | 'service-as-container'
  | 'outside-deploy'
  | 'no-daemon'
  | 'no-file'
  | 'no-command'
  | 'no-program'
  | 'no-name'
  | 'not-simulated'
  | 'shell-syntax'
  | 'yaml-syntax'
  | 'wrong-type'
  | 'undeclared';

/** `kind` is the type of a value or an object. */
export const explainInput = (reason: InputError, name: string, kind: string): Explanation => ({
  cause: causeOf(reason, name, kind),
  command: '',
});

function causeOf(reason: InputError, name: string, kind: string): string {
  switch (reason) {
    case 'no-daemon':
      return t`The \`docker\` client only passes commands to a daemon, and could not reach it.`;
    case 'no-file':
      return name
        ? t`Docker looked for a file \`${name}\`, and this host has none.`
        : t`That path does not exist there, and each host and container has its own files.`;
    case 'no-command':
      return t`The shell found no program of that name.`;
    case 'no-program':
      return t`A container can run only the programs in its image, and the word after the image or container names none.`;
    case 'no-name':
      return t`DNS does not know that name there, and a service's name resolves only in containers on its networks.`;
    case 'not-simulated':
      return t`It needs something that is not simulated, and may work on a real host.`;
    case 'shell-syntax':
      return t`The shell could not read it: quotes and brackets come in pairs, and a \`<placeholder>\` has to be replaced.`;
    case 'yaml-syntax':
      return t`The YAML breaks near line ${name}: check the quotes, the space after each colon, and the indentation, which allows no tabs.`;
    case 'wrong-type':
      return t`The value of \`${name}\` has the wrong type.`;
    case 'undeclared': {
      const section = `${kind}s:`;
      return t`A service uses ${name}, which the file also has to declare under a top-level \`${section}\`.`;
    }
    // `misfit-words.ts` and `words/mismatches` explain these.
    case 'empty-list':
    case 'swarm-object':
    case 'service-as-container':
    case 'misfit':
    case 'outside-deploy':
      return '';
  }
}
