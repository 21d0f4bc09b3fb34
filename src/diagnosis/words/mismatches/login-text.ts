/** Words a refused login by where its values came from. The values themselves never get here. */
import { t } from '@lingui/core/macro';
import type { LoginMismatch, ValueSource } from '../../../protocol/mismatch.ts';
import type { Explanation } from '../findings/words.ts';
import { code } from '../wording.ts';

/** Docker names an anonymous volume with 64 digits. */
const ANONYMOUS = /^[\da-f]{64}$/;

function sourceText({ owner, ...source }: ValueSource): string {
  const place = source.place && code(source.place);
  return place ? t`${place} in ${owner}` : owner;
}

export function explainLogin(mismatch: LoginMismatch): Explanation {
  const { part, difference } = mismatch;
  const [given, wanted] = [sourceText(mismatch.given), sourceText(mismatch.wanted)];
  const hasPlace = mismatch.given.place !== undefined;
  switch (difference.is) {
    case 'path':
      return explainPath(mismatch, difference);
    case 'kept':
      return explainKept(mismatch, difference);
    case 'line-break': {
      const source = sourceText(mismatch[difference.side]);
      return {
        cause: t`The password from ${source} differs only by a line break at its end.`,
        remedy: t`\`echo\` adds one, and \`printf\` does not. Create a new secret with \`printf\`, or trim the text in the program.`,
      };
    }
    case 'quotes': {
      const source = sourceText(mismatch[difference.side]);
      return {
        cause: t`The password from ${source} has quotes as part of its value, so remove them.`,
        remedy: t`Quotes after the equals sign stay in the value, both in a list of variables and in an env file.`,
      };
    }
    case 'missing':
      return {
        cause:
          part === 'password'
            ? t`The client sent no password, but ${wanted} sets one.`
            : t`The client sent no user name.`,
        remedy: t`Check that the client gets it, under the name of the variable or option that its program reads.`,
      };
    case 'other':
      return {
        cause: {
          password: () =>
            hasPlace
              ? t`The password from ${given} differs from that of ${wanted}.`
              : t`The client's password differs from that of ${wanted}.`,
          user: () =>
            hasPlace
              ? t`The user name from ${given} does not match ${wanted}.`
              : t`The client's user name does not match ${wanted}.`,
          database: () =>
            hasPlace
              ? t`The database name from ${given} does not match ${wanted}.`
              : t`The client's database name does not match ${wanted}.`,
        }[part](),
        remedy: t`Give the client the server's value. A database reads its own variables only while its data folder is empty.`,
      };
  }
}

type Difference<Kind> = LoginMismatch['difference'] & { is: Kind };

function explainPath(mismatch: LoginMismatch, { side, readsFile }: Difference<'path'>): Explanation {
  const [source, variable] = [sourceText(mismatch[side]), code(`${mismatch[side].place}_FILE`)];
  return {
    cause: readsFile
      ? t`${source} names a secret, and is taken literally: use ${variable} with its path.`
      : t`${source} passes a secret's path or name, where the file's content is needed.`,
    details: t`Docker never replaces a value by a file's content. A secret is a file in /run/secrets, which the program has to read.`,
    remedy: side === 'wanted' && t`A database reads its own variables only while its data folder is empty.`,
  };
}

function explainKept({ wanted, part }: LoginMismatch, { node, ...difference }: Difference<'kept'>): Explanation {
  const [server, setting] = [wanted.owner, code(wanted.place ?? '')];
  const volume = ANONYMOUS.test(difference.volume) ? `${difference.volume.slice(0, 12)}…` : difference.volume;
  const removal = code(volume.startsWith('/') ? `sudo rm -r ${volume}/*` : `docker volume rm ${difference.volume}`);
  return {
    cause:
      part === 'password'
        ? t`The volume ${volume} keeps the old password, because ${setting} counts only at the first start.`
        : t`The volume ${volume} was set up earlier, and ${setting} counts only at the first start.`,
    remedy: [
      part === 'password'
        ? t`Log in with the old password, and change it with \`ALTER USER\`.`
        : t`Use the earlier name, or create the new one with SQL.`,
      t`To start over and lose the data, remove ${server}, run ${removal} on ${node}, and create it again.`,
    ],
  };
}
