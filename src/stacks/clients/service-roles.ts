/** Tells from a snapshot which services clients can use, which pass their requests on, and which can be scaled. */
import { isWebPort } from '../../docker/web-port.ts';
import { imageKind, isRegistryImage } from '../../images/kinds/image-kind.ts';
import type { LoadOrder } from '../../protocol/network-call.ts';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';

const WEB_SERVER = /(^|\/)(nginx|httpd|caddy)[^/]*$/;

export const isWebServer = ({ image }: ServiceView): boolean => WEB_SERVER.test(image);

/**
 * Returns true for the registry that Swarmscope supplies: that of `my-app`, of an import, or of Build and deploy. It is
 * no part of the user's application. A registry in a stack, or one that a tutorial creates, is the user's.
 */
export const isSuppliedRegistry = ({
  name,
  stack,
  image,
  mounts = [],
}: Pick<ServiceView, 'name' | 'image' | 'mounts'> & { stack?: string | null }): boolean =>
  name === 'registry' &&
  !stack &&
  isRegistryImage(image) &&
  mounts.some(({ source, target }) => source === 'images' && target === '/var/lib/registry');

/**
 * Keeps the background clients from the supplied registry. They call every port until an order names their routes, and
 * from then on they skip registries.
 */
export function sparingRegistry<Order extends Pick<LoadOrder, 'web'>>(order: Order, snapshot: Snapshot): Order {
  const hasRoutes = order.web ?? snapshot.network?.loads.some(({ ambient, web }) => ambient && web);
  return hasRoutes || !snapshot.services.some(isSuppliedRegistry) ? order : { ...order, web: [] };
}

export const webPortsOf = ({ image, ports }: ServiceView): ServiceView['ports'] =>
  isRegistryImage(image)
    ? []
    : ports.filter(({ protocol, published, target }) => protocol === 'tcp' && published > 0 && isWebPort(target));

export const canProxy = ({ image }: ServiceView): boolean => imageKind(image) === 'proxy' || WEB_SERVER.test(image);

/** Returns true if a published service may pass requests on to another. Only a request can tell whether it does. */
export const mayHaveProxy = ({ services }: Snapshot): boolean =>
  services.length > 1 && services.some((service) => service.ports.length > 0 && canProxy(service));

export const isDataStore = ({ image }: ServiceView): boolean => ['database', 'queue'].includes(imageKind(image));

/** A single task with a volume may keep data there, which further replicas would not share. */
export const isStateless = (service: ServiceView): boolean =>
  !isDataStore(service) && !(service.desired <= 1 && service.mounts?.some(({ type }) => type === 'volume'));

/** Moves registries behind the application's services. */
export const registriesLast = <T extends { image: string }>(all: readonly T[]): T[] =>
  all.toSorted((a, b) => Number(isRegistryImage(a.image)) - Number(isRegistryImage(b.image)));
