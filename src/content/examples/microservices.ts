/** `~/examples/microservices`: three REST services with a Redis each, behind a gateway. */

const readme = `# Microservices

api-gateway sends /api/customers, /api/products and /api/invoices to those services, and
everything else to webapp. invoices checks each new invoice with customers and products.

On a manager:

    docker stack deploy demo --compose-file docker-compose.yml

In the Browser tab, open port 80 of any node for the shop, and port 8080 for the visualizer.

Scale a service and update it. Reload the shop meanwhile to see v1 turn into v2:

    docker service scale demo_customers=10
    docker service update --update-delay 5s --image embair/swarm-demo:customers-v2 demo_customers

Use the API:

    curl localhost/api/customers
    curl localhost/api/invoices -d '{"customer": 1, "product": 2, "quantity": 3}'
`;

const compose = `services:
  api-gateway:
    image: embair/swarm-demo:api-gateway
    ports:
      - "80:80"

  webapp:
    image: embair/swarm-demo:webapp

  customers:
    image: embair/swarm-demo:customers
    environment:
      REDIS_HOST: customers_db

  customers_db:
    image: redis:7

  products:
    image: embair/swarm-demo:products
    environment:
      REDIS_HOST: products_db

  products_db:
    image: redis:7

  invoices:
    image: embair/swarm-demo:invoices
    environment:
      CUSTOMERS_API: http://customers:8080
      PRODUCTS_API: http://products:8080
      REDIS_HOST: invoices_db

  invoices_db:
    image: redis:7

  viz:
    image: dockersamples/visualizer:latest
    ports:
      - "8080:8080"
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
    deploy:
      placement:
        constraints:
          # Only a manager's daemon can list nodes and tasks.
          - node.role == manager
`;

export const microservicesFiles: Readonly<Record<string, string>> = {
  'README.md': readme,
  'docker-compose.yml': compose,
};
