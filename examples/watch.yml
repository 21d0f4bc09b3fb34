# Shows this swarm over HTTPS on port 8080 of every manager, here m1, m2 and m3. On a manager:
#
#   openssl rand -hex 16 | tee token.txt | docker secret create swarmscope-token -
#   openssl req -x509 -newkey rsa:3072 -nodes -days 825 -subj /CN=swarmscope \
#     -addext subjectAltName=DNS:m1,DNS:m2,DNS:m3 -keyout key.pem -out cert.pem
#   docker secret create swarmscope-cert cert.pem
#   docker secret create swarmscope-key key.pem
#   SWARMSCOPE_IMAGE=swarmscope docker stack deploy -c watch.yml swarmscope
#
# Every manager must have the image, or be able to pull it. "Watch a real swarm" in the manual says how, and lists the settings.
version: "3.8"

services:
  watch:
    image: ${SWARMSCOPE_IMAGE:?set it to an image of Swarmscope that every manager has or can pull}
    environment:
      SWARMSCOPE_TOKEN_FILE: /run/secrets/swarmscope-token
      SWARMSCOPE_HTTPS_CERT_FILE: /run/secrets/swarmscope-cert
      SWARMSCOPE_HTTPS_KEY_FILE: /run/secrets/swarmscope-key
      SWARMSCOPE_ORIGIN: ${SWARMSCOPE_ORIGIN:-}
      SWARMSCOPE_BASE_PATH: ${SWARMSCOPE_BASE_PATH:-}
    secrets:
      - swarmscope-token
      - swarmscope-cert
      - swarmscope-key
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    ports:
      # Without the routing mesh, a manager's address always leads to its own watcher, and never to that of a dead manager.
      - target: 8080
        published: ${SWARMSCOPE_PUBLISHED_PORT:-8080}
        mode: host
    read_only: true
    cap_drop:
      - ALL
    deploy:
      # A swarm without a quorum replaces no task, so a watcher must already run on the managers that survive.
      mode: global
      placement:
        constraints:
          - node.role == manager
      update_config:
        failure_action: rollback

secrets:
  swarmscope-token:
    external: true
  swarmscope-cert:
    external: true
  swarmscope-key:
    external: true
