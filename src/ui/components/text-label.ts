/** Says what a text of the user's is. */
import { plural, t } from '@lingui/core/macro';
import type { Holder } from '../../protocol/text-kinds.ts';

/** `count` texts have this holder. */
export function labelOf({ kind, name, isEarlier }: Holder & { isEarlier?: boolean }, count = 1): string {
  if (isEarlier) return plural(count, { one: `An earlier version of ${name}`, other: `# earlier versions of ${name}` });
  switch (kind) {
    case 'argument':
      return name ? t`The command of ${name}` : t`The command of a container`;
    case 'check':
      return name ? t`The health check of ${name}` : t`The health check of a container`;
    case 'exec':
      return plural(count, { one: 'A command run in a container', other: '# commands run in containers' });
    case 'file':
      return name;
    case 'config':
      return t`The config ${name}`;
    case 'secret':
      return t`The secret ${name}`;
    case 'variable':
      return name ? t`The variable ${name}` : t`A variable`;
    case 'setting':
      return name ? t`The value of ${name}` : t`A value`;
    case 'header':
      return name ? t`The header ${name}` : t`A header`;
    case 'user':
      return name ? t`The user name for ${name}` : t`A user name`;
    case 'password':
      return name ? t`The password for ${name}` : t`A password`;
    case 'input':
      return t`Typed or piped into a program`;
    case 'image':
      return t`An image that was never pulled`;
    case 'request':
    case 'visit':
      return name
        ? plural(count, { one: `A request to ${name}`, other: `# requests to ${name}` })
        : plural(count, { one: 'A request', other: '# requests' });
    case 'refusal':
      return t`Refused commands`;
    case 'line':
      return t`A typed line`;
    case 'packages':
      return t`The packages in node_modules`;
  }
}
