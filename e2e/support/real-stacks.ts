/** A swarm of real size for the layout checks: 14 services with long names, in three stacks on four networks. */
import { expect } from '@playwright/test';
import type { SwarmPage } from './swarm-page.ts';

const SHOP = 'production-webshop-europe';

const stacks = {
  [SHOP]: `
services:
  ingress-gateway: {image: nginx, ports: ["8080:80"], networks: [edge, services], deploy: {replicas: 2}}
  storefront-frontend: {image: nginx, networks: [services], deploy: {replicas: 3}}
  recommendation-engine: {image: nginx, networks: [services, data]}
  recommendation-cache: {image: redis, networks: [data]}
  checkout-payments-api: {image: nginx, networks: [services, data], deploy: {replicas: 2}}
  checkout-invoices-api: {image: nginx, networks: [services, data]}
  orders-database: {image: postgres, networks: [data]}
networks: {edge: {}, services: {}, data: {}}`,
  'production-monitoring': `
services:
  node-exporter-agent: {image: nginx, networks: [metrics], deploy: {mode: global}}
  prometheus-server: {image: nginx, networks: [metrics]}
  grafana-dashboards: {image: nginx, networks: [metrics]}
  grafana-image-renderer: {image: nginx, networks: [metrics]}
networks: {metrics: {}}`,
  'production-webshop-search': `
services:
  catalogue-indexer: {image: nginx, networks: [data]}
  catalogue-query-api: {image: nginx, networks: [data], deploy: {replicas: 2}}
  synonyms-database: {image: redis, networks: [data], deploy: {placement: {constraints: [node.labels.disk==ssd]}}}
networks: {data: {external: true, name: ${SHOP}_data}}`,
};

/** Replaces the default service with the stacks. `orders-database` keeps failing, and `synonyms-database` stays Pending. */
export async function deployRealStacks(swarm: SwarmPage): Promise<void> {
  await swarm.run('node1', 'docker service rm web');
  for (const [name, file] of Object.entries(stacks)) {
    await swarm.run('node1', `cat > ${name}.yml <<'EOF'${file}\nEOF`);
    await swarm.run('node1', `docker stack deploy -d -c ${name}.yml ${name}`);
  }
  await swarm.advance(40);
  expect((await swarm.snapshot()).services).toHaveLength(14);
}
