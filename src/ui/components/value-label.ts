/** Says what a private value is. */
import { t } from '@lingui/core/macro';
import type { SharedItem } from '../../protocol/import.ts';

export function labelOf({ kind, name }: SharedItem): string {
  switch (kind) {
    case 'variable':
      return t`Variable ${name}`;
    case 'secret':
      return t`Secret ${name}`;
    case 'file':
      return t`File ${name}`;
    case 'argument':
      return t`Argument of ${name}`;
    case 'check':
      return t`Health check of ${name}`;
    case 'image':
      return t`Image that was never pulled`;
    case 'line':
      return t`Typed line`;
    case 'comment':
      return t`Comment in a typed line`;
    case 'user':
      return t`User name for ${name}`;
    case 'password':
      return t`Password for ${name}`;
    case 'input':
      return t`Typed or piped into a program`;
    case 'word':
      return t`Name that is not in the cluster`;
    case 'setting':
      return name;
  }
}
