/** After `-e PASSWORD= word` or `-e PASSWORD word`, Docker takes the password for the image, and the image for an argument. */
import { isWellKnown } from '../../images/catalogue/spelling.ts';
import type { Fields } from '../../protocol/fields-of.ts';
import { isCredentialName } from './credentials.ts';
import { isIdentifier } from './harmless-words.ts';
import type { Rewrite } from './place.ts';

const textsOf = (list: unknown): string[] => (Array.isArray(list) ? list.map(String) : []);
const looksLikeImage = (word: string): boolean =>
  isWellKnown(word) || /^[a-z][\w.-]*(\/[\w/-]+|[\w./-]*:[\w.-]+)$/.test(word);

/** Returns the rewritten image of a container's spec, or null if it is no password. */
export function rewriteMisplaced(image: string, { Env, Args, Cmd }: Fields, rewrite: Rewrite): string | null {
  const word = image.replace(/(:latest)?(@sha256:\w+)?$/, '');
  const following = textsOf(Args ?? Cmd);
  const name = textsOf(Env)
    .map((one) => one.replace(/=$/, ''))
    .find((one) => !one.includes('=') && isCredentialName(one));
  if (name === undefined || following.length === 0 || looksLikeImage(word)) return null;
  const isRefused = /[A-Z]/.test(word);
  if (!isRefused && isIdentifier(word) && !following.some(looksLikeImage)) return null;
  const masked = rewrite(word, { kind: 'secret', holder: { kind: 'variable', name }, isMisplaced: true });
  if (masked === word) return image;
  // A capital keeps the name invalid. The digest goes, because it is derived from the name.
  if (isRefused) return masked.charAt(0).toUpperCase() + masked.slice(1);
  return masked + image.slice(word.length).replace(/@.*/, '');
}
