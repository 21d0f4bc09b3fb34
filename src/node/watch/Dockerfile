# The image of `swarmscope watch`, which examples/watch.yml runs.
# Built from the project's root: docker build -t swarmscope -f src/node/watch/Dockerfile .
ARG NODE_IMAGE=node:26-trixie-slim

FROM $NODE_IMAGE AS build
WORKDIR /swarmscope
COPY package.json package-lock.json ./
COPY src/tooling/ensure.mjs src/tooling/node-version.mjs src/tooling/prepare.mjs src/tooling/
RUN node src/tooling/ensure.mjs
COPY . .
RUN node src/tooling/pack.mjs

FROM $NODE_IMAGE
WORKDIR /swarmscope
ENV NODE_ENV=production
# For ssh:// addresses.
RUN apt-get update && apt-get install -y --no-install-recommends openssh-client && rm -rf /var/lib/apt/lists/*
COPY LICENSE ./
COPY --from=build /swarmscope/dist dist
COPY --from=build /swarmscope/dist-command dist-command
EXPOSE 8080
# The page is on HTTP or on HTTPS, with a certificate for other names than loopback.
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s \
  CMD ["env", "NODE_TLS_REJECT_UNAUTHORIZED=0", "node", "--no-warnings", "-e", "Promise.any(['http', 'https'].map((scheme) => fetch(scheme + '://127.0.0.1:8080/healthz'))).then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"]
# A secret named swarmscope-token is the token, unless a flag or a variable gives another.
ENTRYPOINT ["sh", "-c", "\
secret=/run/secrets/swarmscope-token; \
if [ -f $secret ] && [ -z \"$SWARMSCOPE_TOKEN$SWARMSCOPE_TOKEN_FILE\" ]; then export SWARMSCOPE_TOKEN_FILE=$secret; fi; \
exec node dist-command/swarmscope.mjs watch --host 0.0.0.0 \"$@\"", "watch"]
