/** The page logs in to the registries of an imported project by itself, so those logins are no text of the user's. */
import { encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { isWrite } from '../../sandbox/saved/outcome.ts';
import { SIMULATED_PASSWORD } from '../../stacks/import/deploy/plan-project.ts';
import type { SavedWork } from './first-ticks.ts';

/** Returns their user names, which the names of the pushed images hold too, and the client's `config.json`. */
export function simulatedLoginsIn({ start, inputs }: SavedWork): string[] {
  if (!start.imported) return [];
  const requests = inputs.filter(isWrite).map(({ request }) => request);
  const pushed = new Set(requests.flatMap(({ path }) => (path.endsWith('/push') ? path.split('/') : [])));
  const logins = requests.flatMap(({ path, body }) => {
    const { username, password, serveraddress } = fieldsOf(body);
    const isSimulated = path === '/auth' && password === SIMULATED_PASSWORD && pushed.has(String(username));
    return isSimulated ? { user: String(username), server: String(serveraddress) } : [];
  });
  const auths = Object.fromEntries(
    logins.map(({ user, server }) => [server, { auth: encodeBase64(utf8Bytes(`${user}:${SIMULATED_PASSWORD}`)) }]),
  );
  return logins.length === 0 ? [] : [...logins.map(({ user }) => user), JSON.stringify({ auths }, null, '\t')];
}
