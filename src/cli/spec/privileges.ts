/** The privileges in a service's spec, which `service create`, `service update` and `stack deploy` share. */
import type { CredentialSpec, Privileges } from '../../docker/engine-api.ts';

/** Privileges that only name a credential spec. */
export function privilegesWith(spec: CredentialSpec | null, before?: Privileges): Privileges {
  return { SELinuxContext: null, NoNewPrivileges: false, ...before, CredentialSpec: spec };
}
