# The watcher as an image: the page and the command are built once; what runs is two folders and Node.js.
# Built from the project's root: docker build -t swarmscope -f src/node/watch/Dockerfile .
FROM node:20-bookworm-slim AS build
WORKDIR /swarmscope
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
RUN node src/tooling/pack.mjs

FROM node:20-bookworm-slim
WORKDIR /swarmscope
ENV NODE_ENV=production
# For ssh:// addresses.
RUN apt-get update && apt-get install -y --no-install-recommends openssh-client && rm -rf /var/lib/apt/lists/*
COPY --from=build /swarmscope/dist dist
COPY --from=build /swarmscope/dist-command dist-command
EXPOSE 8080
HEALTHCHECK --interval=30s --timeout=5s CMD node -e "fetch('http://127.0.0.1:8080/').then((r) => process.exit(r.status < 500 ? 0 : 1), () => process.exit(1))"
# The token comes as a secret; without one it is made up and printed.
ENTRYPOINT ["sh", "-c", "exec node dist-command/swarmscope.mjs watch --host 0.0.0.0 $([ -f /run/secrets/swarmscope-token ] && echo --token \"$(cat /run/secrets/swarmscope-token)\") \"$@\"", "watch"]
