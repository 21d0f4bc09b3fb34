/** Your latest request went to a port that its node does not publish. */
import { SECOND } from '../../facts/history/event-ref.ts';
import { machineSubject, type Rule } from '../rule.ts';

const SHOWN_FOR = 20 * SECOND;

export const portNotPublished: Rule<'port-not-published'> = {
  needs: 'simulator',
  find({ snapshot: { network, services }, history, now, machineNamed }, found) {
    const request = network?.requests?.findLast(({ kind, origin }) => kind === 'typed' && origin.kind !== 'container');
    if (!network || request?.failure !== 'connection refused' || request.title === '' || found.standstill) return [];
    const {
      endedAt: at,
      target: { port },
    } = request;
    const machine = machineNamed(request.entry ?? '');
    if (!machine || now - at >= SHOWN_FOR || (history.lastInput?.at ?? 0) >= at) return [];
    const ports = services.flatMap(({ name, ports }) => ports.map((one) => ({ ...one, service: name })));
    const holders = network.endpoints.filter(({ ports }) => ports.some(({ published }) => published === port));
    const isInMesh = ports.some(({ published, mode }) => published === port && mode === 'ingress');
    if (isInMesh || holders.some((one) => one.machine === machine.name)) return [];
    const inner = ports.find(({ target, mode }) => target === port && mode === 'ingress');
    const elsewhere = holders.find(({ ports }) =>
      ports.some(({ published, mode }) => published === port && mode === 'host'),
    );
    const figures = {
      port,
      elsewhere: elsewhere?.machine ?? null,
      inner: inner ? { service: inner.service, published: inner.published } : null,
    };
    return [{ severity: 'note', subject: machineSubject(machine), since: { id: 0, at }, figures }];
  },
};
