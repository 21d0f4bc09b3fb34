import { bcryptWith } from './bcrypt.ts';

const illegal = (...values: unknown[]): string =>
  `Illegal arguments: ${values.map((value) => typeof value).join(', ')}`;

export default bcryptWith({
  rounds: illegal,
  hash: (password, salt) =>
    typeof password === 'string' && /^(string|number|undefined)$/.test(typeof salt)
      ? undefined
      : illegal(password, salt),
  compare: (password, hash) =>
    typeof password === 'string' && typeof hash === 'string' ? undefined : illegal(password, hash),
  salt: 'Invalid salt version',
});
