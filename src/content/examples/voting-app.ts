/** `~/examples/voting-app`: five services on two overlay networks. */

const readme = `# Voting app

vote puts each vote into redis, worker moves it to db, and result counts.
Only worker is on both networks. The images look for the names redis and db.

On a manager:

    docker stack deploy -c compose.yaml voting

Or create the services one by one:

    docker network create -d overlay frontend
    docker network create -d overlay backend
    docker service create --name vote --network frontend -p 80:80 --replicas 2 bretfisher/examplevotingapp_vote
    docker service create --name redis --network frontend redis:3.2
    docker service create --name db --network backend -e POSTGRES_HOST_AUTH_METHOD=trust \\
      --mount type=volume,source=db-data,target=/var/lib/postgresql/data postgres:9.4
    docker service create --name worker --network frontend --network backend bretfisher/examplevotingapp_worker:java
    docker service create --name result --network backend -p 5001:80 bretfisher/examplevotingapp_result

In the Browser tab, vote on port 80 of any node and see the result on port 5001.
`;

const compose = `services:
  vote:
    image: bretfisher/examplevotingapp_vote
    networks: [frontend]
    ports:
      - "80:80"
    deploy:
      replicas: 2

  redis:
    image: redis:3.2
    networks: [frontend]

  worker:
    image: bretfisher/examplevotingapp_worker:java
    networks: [frontend, backend]

  db:
    image: postgres:9.4
    networks: [backend]
    environment:
      POSTGRES_HOST_AUTH_METHOD: trust
    volumes:
      - db-data:/var/lib/postgresql/data

  result:
    image: bretfisher/examplevotingapp_result
    networks: [backend]
    ports:
      - "5001:80"

networks:
  frontend:
  backend:

volumes:
  db-data:
`;

export const votingAppFiles: Readonly<Record<string, string>> = { 'README.md': readme, 'compose.yaml': compose };
