/**
 * A service is only on internal networks, but the routing mesh publishes its port. A service that also has another
 * network is usually meant as the way in, as a proxy is.
 */
import { latest } from '../../facts/history/event-ref.ts';
import { afterDeployment, serviceRule } from '../rule.ts';

export const internalButPublished = serviceRule<'internal-but-published'>((service, situation) => {
  const open = service.ports.find(({ mode }) => mode === 'ingress');
  if (!open || !service.networks?.length || service.desired === 0) return null;
  const networks = service.networks.flatMap(
    ({ id }) => situation.snapshot.networks?.find((one) => one.id === id && one.internal)?.name ?? [],
  );
  if (networks.length < service.networks.length) return null;
  const { created, published, update } = situation.historyOf(service) ?? {};
  const attached = update?.changes.settings?.some(({ setting }) => setting === 'networks') ? update : null;
  return {
    severity: 'note',
    since: afterDeployment(latest([created, published, attached]), service, situation),
    figures: { networks, port: open.published, target: open.target, protocol: open.protocol },
  };
});
