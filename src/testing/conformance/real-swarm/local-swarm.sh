#!/usr/bin/env bash
# Runs a real Docker Swarm on one Linux machine, for `npm run test:real`. Needs root.
#
# Each host is a dockerd in its own network, mount, UTS and PID namespaces, so killing one process is a power cut. The hosts share a
# bridge and a registry mirror in one more network namespace. The machine's own network and Docker daemon are not used, and nothing
# reaches the internet. All files are in the folder that REAL_SWARM names.
set -euo pipefail

USAGE='usage: REAL_SWARM=DIR local-swarm.sh check | up HOSTS | form MANAGERS | docker HOST ARG... | kill HOST | start HOST | down'
SUBNET=192.168.99
REGISTRY=$SUBNET.254:5000
SCRIPT=$(realpath "$0")

fail() {
  echo "$*" >&2
  exit 1
}

check() {
  local program missing=()
  [[ $(uname) == Linux && $EUID == 0 ]] || fail 'a real swarm needs root on Linux'
  for program in docker dockerd docker-registry busybox ip iptables unshare nsenter setsid; do
    command -v "$program" >/dev/null || missing+=("$program")
  done
  ((${#missing[@]} == 0)) ||
    fail "missing programs: ${missing[*]}. On Debian, install docker.io docker-registry busybox-static iproute2 iptables."
  unshare --net --mount --uts --pid --fork true || fail 'this machine does not allow new namespaces'
  [[ ! -e $DIR/switch ]] || fail "$DIR already holds a swarm"
}

docker_on() {
  env -u DOCKER_CONTEXT -u DOCKER_TLS_VERIFY docker --host "unix://$DIR/n$1/docker.sock" "${@:2}"
}

in_switch() {
  nsenter --net --target "$(<"$DIR/switch/pid")" "$@"
}

# retry LOG COMMAND...: repeats the command for up to a minute, then fails with the end of the log.
retry() {
  local deadline=$((SECONDS + 60))
  until "${@:2}" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || fail "timed out: ${*:2}"$'\n'"$(tail -n 5 "$1")"
    sleep 0.2
  done
}

# spawn NAME VERB ARG...: runs a verb of this script in the background, in new namespaces.
spawn() {
  mkdir -p "$DIR/$1"
  setsid unshare --net --mount --uts bash "$SCRIPT" "${@:2}" </dev/null >>"$DIR/$1/log" 2>&1 &
  echo $! >"$DIR/$1/pid"
}

# Kills a spawned process. Its command line must name our folder, in case its id has been reused.
stop() {
  [[ -f $DIR/$1/pid ]] || return 0
  local pid
  pid=$(<"$DIR/$1/pid")
  if grep -qsaF "$DIR/$1/" "/proc/$pid/cmdline"; then kill -KILL "$pid"; fi
  rm "$DIR/$1/pid"
}

run_switch() {
  ip link set lo up
  ip link add switch type bridge
  ip address add "$SUBNET.254/24" dev switch
  ip link set switch up
  cat >"$DIR/switch/registry.yml" <<YAML
version: 0.1
storage:
  filesystem:
    rootdirectory: $DIR/switch/images
http:
  addr: $REGISTRY
YAML
  exec docker-registry serve "$DIR/switch/registry.yml"
}

run_host() {
  local home=$DIR/n$1
  echo "node$1" >/proc/sys/kernel/hostname
  mount -t tmpfs tmpfs /run
  if [[ -d /etc/docker ]]; then mount -t tmpfs tmpfs /etc/docker; fi
  # A fixed MAC address keeps the neighbours' ARP caches valid across a power cut.
  ip link add eth0 address "$(printf '02:00:00:00:00:%02x' "$1")" type veth peer name "port$1" netns "$(<"$DIR/switch/pid")"
  in_switch ip link set "port$1" master switch up
  ip address add "$SUBNET.$((100 + $1))/24" dev eth0
  ip link set eth0 up
  ip link set lo up
  ip route add unreachable default
  # The inner shell is the host's init: it reaps orphans, and all processes of the host end with it.
  exec unshare --pid --fork --kill-child --mount-proc bash -c '"$@" & wait' init \
    dockerd --host "unix://$home/docker.sock" --data-root "$home/data" --storage-driver vfs \
    --registry-mirror "http://$REGISTRY" --insecure-registry "$REGISTRY"
}

wait_for_host() {
  retry "$DIR/n$1/log" docker_on "$1" version
}

power_off() {
  # The cable goes first, so that no peer sees its connections close.
  if [[ -f $DIR/n$1/pid ]] && in_switch ip link show "port$1" >/dev/null 2>&1; then in_switch ip link delete "port$1"; fi
  stop "n$1"
}

# Publishes the images that the suites use. All are BusyBox; "nginx" is its web server, which exits with 0 on SIGTERM like the real one.
push_images() {
  local rootfs=$DIR/switch/rootfs image applet
  mkdir -p "$rootfs/bin"
  cp "$(command -v busybox)" "$rootfs/bin/"
  for applet in sh sleep httpd; do ln -s busybox "$rootfs/bin/$applet"; done
  for image in nginx:1.25 nginx:1.26 busybox:latest; do
    tar -c -C "$rootfs" . | docker_on 1 import --change "LABEL image=$image" \
      --change 'CMD ["sh", "-c", "trap \"exit 0\" TERM; httpd -f & wait"]' - "$REGISTRY/library/$image"
    docker_on 1 push "$REGISTRY/library/$image"
    docker_on 1 image rm "$REGISTRY/library/$image"
  done
}

up() {
  local host
  spawn switch run-switch
  retry "$DIR/switch/log" grep -q 'listening on' "$DIR/switch/log"
  for host in $(seq "$1"); do spawn "n$host" run-host "$host"; done
  for host in $(seq "$1"); do wait_for_host "$host"; done
  push_images
}

form() {
  local host role
  docker_on 1 swarm init --advertise-addr "$SUBNET.101"
  for ((host = 2; ; host++)); do
    [[ -d $DIR/n$host ]] || break
    if ((host <= $1)); then role=manager; else role=worker; fi
    docker_on "$host" swarm join --token "$(docker_on 1 swarm join-token --quiet "$role")" "$SUBNET.101:2377"
  done
  retry "$DIR/n1/log" all_ready $((host - 1))
}

all_ready() {
  [[ $(docker_on 1 node ls --format '{{.Status}}' | grep -c Ready) == "$1" ]]
}

down() {
  local host
  for ((host = 1; ; host++)); do
    [[ -d $DIR/n$host ]] || break
    stop "n$host"
    retry /dev/null rm -rf "$DIR/n$host"
  done
  stop switch
  rm -rf "$DIR/switch"
  if [[ -d $DIR ]]; then rmdir --ignore-fail-on-non-empty "$DIR"; fi
}

[[ -n ${REAL_SWARM:-} ]] || fail "$USAGE"
DIR=$(realpath -m "$REAL_SWARM")
case ${1:-} in
  check) check ;;
  up) check; up "${2:?$USAGE}" ;;
  form) form "${2:?$USAGE}" ;;
  docker) docker_on "${@:2}" ;;
  kill) power_off "${2:?$USAGE}" ;;
  start) power_off "${2:?$USAGE}"; spawn "n$2" run-host "$2"; wait_for_host "$2" ;;
  down) down ;;
  run-switch) run_switch ;;
  run-host) run_host "$2" ;;
  *) fail "$USAGE" ;;
esac
