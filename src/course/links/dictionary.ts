/**
 * The text that a link of format 1 may refer to as if it came before the lesson. **Any change breaks every such link**,
 * so a better dictionary needs a new prefix. The most common words come last, where a reference is shortest.
 */

const PROSE = `This is what happens when you run the command, and why. Look at the picture: each of the containers \
should be running on another node, but they are not. Was passiert, wenn der Knoten ausfällt? Die Tasks werden nicht \
verschoben, sondern ersetzt und auf einem anderen Knoten gestartet. Ein Service ist `;

const FILES = `FROM nginx:alpine
COPY index.html /usr/share/nginx/html/
version: "3.8"
> services:
>   web:
>     image: 
>     ports:
>       - "8080:80"
>     environment:
>     healthcheck:
>       test: ["CMD", 
>     deploy:
>       replicas: 
>       update_config:
>         parallelism: 
>         delay: 10s
>       restart_policy:
>         condition: on-failure
>       placement:
>         constraints:
>     secrets:
>     volumes:
>     networks:
> EOF
cat > docker-compose.yml <<'EOF'
> `;

const BLOCKS = `about: 
minutes: 
cluster:
  managers: 3
  workers: 2
  services:
    - { name: web, image: "nginx:1.26", replicas: 3 }
\`\`\`setup
\`\`\`hints
- say: 
\`\`\`step
kind: challenge
\`\`\`

\`\`\`goals
- say: 
  check: { service: web, desired: 3, running: 3 }
  check: { node: node2, availability: drain, state: ready, role: manager }
\`\`\`

\`\`\`solution
\`\`\`predict
question: What happens to the 
answers:
  - say: Nothing changes
    right: true
    feedback: 
  - say: `;

const IMAGES = `hello-world ubuntu busybox nicolaka/netshoot mysql:8 mariadb wordpress drupal elasticsearch:2 mongo \
python:3 registry:2 127.0.0.1:5000/ portainer/ dockersamples/visualizer dockersamples/examplevotingapp_vote \
example/vote:1.0 example/worker example/result example/api:1.0 httpd:2.4 traefik/whoami postgres:16 redis:7 \
redis:alpine alpine ping 8.8.8.8 sleep 1000 nginx:1.27 nginx:latest `;

const TOOLS = `sudo systemctl stop docker
sudo systemctl start docker
sudo iptables -A INPUT -p udp --dport 4789 -j DROP
sudo reboot
for i in $(seq 10); do curl -s localhost:8080; done
 | grep Hostname
 | head 
nslookup tasks.
watch 
clear
!container-crash {{host:web}} web 137
!partition 
!link-cut 
!cable-pull 
!daemon-stop 
!power-on node
!power-off node
request node1:80
visitors 
clients 
docker-machine ls
docker-machine create 
docker-machine ssh node
docker-machine env 
docker-machine stop node
docker-machine start node
docker-machine kill node
curl http://192.168.99.10`;

const DOCKER = `docker version
docker info
docker login 
docker image ls
docker images
docker build -t 
docker push 
docker pull 
docker volume create 
docker volume ls
docker config create 
echo "secret" | docker secret create db_password -
docker secret ls
docker exec -it $(docker ps -q -f name=) cat /run/secrets/
docker container ls
docker container rm -f 
docker run -d -p 
docker logs 
docker kill 
docker stop 
docker ps -a
docker compose up -d
docker stack rm 
docker stack ls
docker stack services 
docker stack ps 
docker stack deploy --compose-file docker-stack.yml 
docker stack deploy -c stack.yml 
docker network inspect 
docker network ls
docker network create --attachable --opt encrypted -d overlay backend
docker network create --driver overlay frontend
docker swarm update --autolock=true
docker swarm unlock
docker swarm leave --force
docker swarm init --force-new-cluster
docker swarm init --advertise-addr 192.168.99.101
docker swarm join-token manager
docker swarm join-token -q worker
docker swarm join --token {{manager-token}} node1:2377
docker swarm join --token {{worker-token}} 192.168.99.101:2377
docker node rm 
docker node ps 
docker node inspect self --format '{{ .Spec.
docker node demote node
docker node promote node2 node3
docker node update --label-add zone=
docker node update --role manager 
docker node update --availability pause 
docker node update --availability active node
docker node update --availability drain node
 --health-cmd "curl -f http://localhost/ || exit 1" --health-interval 5s --health-retries --restart-condition none \
--endpoint-mode dnsrr --placement-pref spread=node.labels. --replicas-max-per-node --reserve-memory --limit-cpu \
--limit-memory --publish-rm --publish-add --env-add --network-add --secret-add --constraint-add node.hostname==node \
--constraint node.role==manager --constraint node.labels. --secret --config --filter desired-state=running --no-trunc \
--mount type=bind,src=/var/run/docker.sock,dst= --mount type=volume,source=db-data,target=/var/lib/postgresql/data \
-e POSTGRES_PASSWORD_FILE=/run/secrets/ -e POSTGRES_HOST_AUTH_METHOD=trust --env MYSQL_ROOT_PASSWORD=placeholder1 \
--update-failure-action rollback --update-order start-first --update-parallelism 2 --update-delay 10s --mode global \
--publish mode=host,published=8080,target=80 --detach=false 
docker service rm 
docker service logs --tail 
docker service inspect --pretty 
docker service rollback 
docker service update --force 
docker service update --replicas 
docker service update --image nginx:1.27 web
docker service create -d --name db --network backend 
docker service create --name web --replicas 3 -p 80:80 nginx:1.26
docker service scale web=5
docker service ps web
docker service ls
docker node ls`;

/** The titles that a kept lecture's chapters get. */
const TITLES = `## A container is stopped
## A container crashes on node
## A container on node
## A new cluster is forced
## Docker stops on node
## Demoting node
## Promoting node2 and node3
## A change to node
## Storing  in the swarm
## Removing 
## The stack 
## The networks 
## Draining node
 in the Browser
 leaves the swarm
 is rolled back
 is changed
 comes back
 lose power
 loses power
## A rolling update of web scales to 
## A request to localhost
## A swarm of 5 nodes
## The services 
## The service `;

const FRAME = `---
swarmscopeLesson: 2
id: 
title: 
start: first-swarm
start: voting-app
start: blank
decisions:
  leaders: node1 node2
  tasks:
    web: node1 node2 node3 node4 node5
---

## 

\`\`\`step
view: application
view: network
view: scheduler
view: raft
view: overview
panels: [ terminal ]
url: http://node1/
follow: true
hide: [ network ]
show: [ tasks, managers, caption ]
\`\`\`

\`\`\`do
node1: docker service ps 
wait 1
node2: docker 
wait 5
\`\`\`

## 

\`\`\`step
show: [ caption ]
\`\`\`

\`\`\`do
node1: docker service `;

export const DICTIONARY: string = [PROSE, FILES, BLOCKS, IMAGES, TOOLS, DOCKER, TITLES, FRAME].join('\n');
