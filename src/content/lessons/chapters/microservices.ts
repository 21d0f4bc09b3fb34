/** Lessons on a shop of four services that is scaled, damaged and updated. */
import { t } from '@lingui/core/macro';
import { lessonScenario } from '../../scenarios/lesson-scenario.ts';
import type { Chapter } from '../lesson.ts';

const shop = `services:
  gateway:
    image: shop/gateway:1.0
    ports:
      - "80:80"
    deploy:
      replicas: 2
      update_config:
        order: start-first
  customers:
    image: shop/customers:1.0
    deploy:
      replicas: 2
      update_config:
        order: start-first
  products:
    image: shop/products:1.0
    deploy:
      replicas: 2
  invoices:
    image: shop/invoices:1.0
`;

const setup = ['node1: docker stack deploy -c shop.yml shop', 'wait 12'];
const files = { 'shop.yml': shop };

export const microservices: Chapter = {
  id: 'microservices',
  title: t`Microservices`,
  lessons: [
    {
      id: 'shop',
      title: t`Four services behind a gateway`,
      about: t`Deploy the shop, send it requests and scale the busiest service`,
      start: lessonScenario(t`The shop's Compose file`, { managers: 3, workers: 2, files }),
      steps: [
        {
          title: t`Deploy the stack`,
          text: [
            t`\`gateway\` routes each request by its path to \`customers\`, \`products\` or \`invoices\`.`,
            '[node1: docker stack deploy -c shop.yml shop]',
          ],
          goals: [
            {
              say: t`All four services are running`,
              check: {
                all: [
                  { service: 'shop_gateway', running: 2 },
                  { service: 'shop_customers', running: 2 },
                  { service: 'shop_products', running: 2 },
                  { service: 'shop_invoices', running: 1 },
                ],
              },
            },
          ],
        },
        {
          title: t`Send requests`,
          text: [
            '[node4: curl -s localhost/customers/1]',
            '[node4: curl -s localhost/products/2]',
            t`Each request is load-balanced twice: the routing mesh picks a gateway task, and the gateway connects to a service's VIP.`,
          ],
          goals: [
            {
              say: t`The shop has responded twice`,
              check: { happened: 'packet.answered', on: 'node4', times: { min: 2 } },
            },
          ],
        },
        {
          title: t`Scale up`,
          text: [
            t`The products service gets the most traffic:`,
            '[node1: docker service scale shop_products=5]',
            '[node4: for i in 1 2 3 4 5 6; do curl -s localhost/products | head -c 60; echo; done]',
          ],
          goals: [{ say: t`Five shop_products tasks are running`, check: { service: 'shop_products', running: 5 } }],
        },
      ],
    },
    {
      id: 'shop-bad-day',
      title: t`Failures and updates in the shop`,
      about: t`Lose a container and a node, and still roll out a new version`,
      start: lessonScenario(t`The running shop`, { managers: 3, workers: 2, files }),
      setup,
      steps: [
        {
          title: t`A container fails`,
          text: [
            t`See where the customers tasks are running, then kill one of the shop's containers on node4:`,
            '[node1: docker service ps -f desired-state=running shop_customers]',
            '[node4: docker kill $(docker ps -q | head -n 1)]',
          ],
          goals: [
            { say: t`A container has been killed`, check: { happened: 'container.exited', where: { exitCode: 137 } } },
            {
              say: t`All replicas are running again`,
              check: {
                held: {
                  all: [
                    { service: 'shop_gateway', running: 2 },
                    { service: 'shop_customers', running: 2 },
                    { service: 'shop_products', running: 2 },
                    { service: 'shop_invoices', running: 1 },
                  ],
                },
                seconds: 3,
              },
            },
          ],
        },
        {
          title: t`A node fails`,
          text: ['[!power-off node4]'],
          goals: [
            { say: t`node4 is marked Down`, check: { node: 'node4', state: 'down' } },
            {
              say: t`All replicas are running again, on other nodes`,
              check: {
                all: [
                  { service: 'shop_gateway', running: 2 },
                  { service: 'shop_customers', running: 2 },
                  { service: 'shop_products', running: 2 },
                  { service: 'shop_invoices', running: 1 },
                ],
              },
            },
          ],
        },
        {
          title: t`Roll out a new version`,
          text: [
            t`The file sets start-first for customers, so the update causes no downtime:`,
            '[node1: sed -i "s/customers:1.0/customers:2.0/" shop.yml]',
            '[node1: docker stack deploy -c shop.yml shop]',
          ],
          goals: [
            {
              say: t`customers runs version 2.0`,
              check: { all: [{ service: 'shop_customers', image: 'shop/customers:2.0', update: 'completed' }] },
            },
            { say: t`Two of its tasks were running throughout`, check: { available: 'shop_customers', atLeast: 2 } },
          ],
        },
      ],
    },
  ],
};
