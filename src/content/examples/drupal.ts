/** `~/examples/drupal`: a web site that finds its database by service name. */

const readme = `# Drupal and PostgreSQL

Two services share an overlay network, so Drupal reaches the database by name.

On a manager:

    docker stack deploy -c compose.yaml site

Or create the services one by one:

    docker network create --driver overlay mydrupal
    docker service create --name psql --network mydrupal -e POSTGRES_PASSWORD=mypass postgres
    docker service create --name drupal --network mydrupal -p 80:80 drupal:8.8.10

In the Browser tab, open port 80 of any node. Enter the password mypass and the host psql.
Every node serves the site, although it has only one task: that is the routing mesh.
`;

const compose = `services:
  drupal:
    image: drupal:8.8.10
    networks: [mydrupal]
    ports:
      - "80:80"

  psql:
    image: postgres
    networks: [mydrupal]
    environment:
      POSTGRES_PASSWORD: mypass

networks:
  mydrupal:
`;

export const drupalFiles: Readonly<Record<string, string>> = { 'README.md': readme, 'compose.yaml': compose };
