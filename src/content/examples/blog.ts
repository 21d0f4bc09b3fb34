/** `~/examples/blog`: an application to build, push and deploy with health checks and constraints. */
import { blogServerSource, waitForItSource } from '../../lib/blog-sources.ts';

const readme = `# Blog

A Node.js application that keeps its posts in MySQL.

Every node pulls the image from a registry, so build and push it first. Any password works.

    docker build --platform linux/amd64 -t student/blog-app:v1 .
    docker login -u student
    docker push student/blog-app:v1

The database stays pending until a worker has the label storage=fast. On a manager:

    docker node update --label-add storage=fast node2
    docker stack deploy -c compose.yaml blogstack
    docker service scale blogstack_app=10

In the Browser tab, open port 3001 of any node and write a post.

For a rolling update, change TITLE or VERSION in server.js. Then:

    docker build -t student/blog-app:v2 . && docker push student/blog-app:v2
    docker service update --image student/blog-app:v2 blogstack_app
`;

const dockerfile = `FROM node:22-alpine
WORKDIR /app
COPY package.json .
RUN npm install --omit=dev
COPY server.js .

# Swarm ignores depends_on, so the container waits for the database itself.
COPY wait-for-it.sh /usr/local/bin/
RUN chmod +x /usr/local/bin/wait-for-it.sh

EXPOSE 3000
ENTRYPOINT ["wait-for-it.sh", "db:3306", "-t", "0", "--"]
CMD ["node", "server.js"]
`;

const compose = `services:
  app:
    image: student/blog-app:v1
    ports:
      - "3001:3000"
    environment:
      DB_HOST: db
      DB_NAME: blog
      DB_PASSWORD: root
    healthcheck:
      test: ["CMD", "wget", "--no-verbose", "--tries=1", "--spider", "http://localhost:3000/health"]
      interval: 10s
      timeout: 5s
      retries: 3
      start_period: 60s
    deploy:
      replicas: 1
      update_config:
        # The old task stops only after the new one is healthy.
        order: start-first
        failure_action: rollback
        delay: 10s
      rollback_config:
        parallelism: 1
        order: start-first

  db:
    image: mysql:8.4
    environment:
      MYSQL_DATABASE: blog
      # In production, use a secret and MYSQL_ROOT_PASSWORD_FILE.
      MYSQL_ROOT_PASSWORD: root
    volumes:
      - db-data:/var/lib/mysql
    healthcheck:
      test: ["CMD", "mysqladmin", "ping", "-h", "localhost"]
      interval: 10s
      timeout: 5s
      retries: 3
    deploy:
      replicas: 1
      placement:
        # A volume belongs to one node, so the database has to stay there.
        constraints:
          - node.role == worker
          - node.labels.storage == fast

volumes:
  db-data:
`;

const packageJson = `{
  "name": "blog-app",
  "private": true,
  "scripts": { "start": "node server.js" },
  "dependencies": { "escape-html": "^1.0.3", "express": "^5.1.0", "mysql2": "^3.14.0" }
}
`;

export const blogFiles: Readonly<Record<string, string>> = {
  Dockerfile: dockerfile,
  'README.md': readme,
  'compose.yaml': compose,
  'package.json': packageJson,
  'server.js': blogServerSource('v1'),
  'wait-for-it.sh': waitForItSource,
};
