#!/usr/bin/env bash
# e2e/lib/run-export.sh HOME REGISTRY: runs HOME/elsewhere, an export of samples/stack, with Podman, and prints the app's answer.
# It follows the commands at the top of the Compose file. The registry's password is on standard input. Needs its own mount and network namespaces.
set -euo pipefail
home=$1
export CONTAINERS_STORAGE_CONF=$home/elsewhere/storage.conf CONTAINERS_CONF=$home/elsewhere/containers.conf REGISTRY_AUTH_FILE=$home/elsewhere/auth.json
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /dev/shm
printf '[storage]\ndriver = "overlay"\ngraphroot = "%s"\nrunroot = "/run/containers"\n' "$home/elsewhere/storage" >"$CONTAINERS_STORAGE_CONF"
cat >"$CONTAINERS_CONF" <<CONF
[containers]
default_ulimits = ["nofile=1024:4096", "nproc=4096:4096"]
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
[network]
network_backend = "netavark"
network_config_dir = "$home/elsewhere/networks"
CONF
# With --requires, Podman cannot start a service that depends on a finished one (containers/podman-compose#683). Compose keeps the order itself.
cat >"$home/elsewhere/podman" <<'SCRIPT'
#!/bin/bash
for argument; do
  shift
  [[ $argument == --requires=* ]] || set -- "$@" "$argument"
done
exec podman "$@"
SCRIPT
chmod +x "$home/elsewhere/podman"
cd "$home/elsewhere/apps/shop/prod"
podman login --cert-dir "$home/certs" --username ci --password-stdin "$2" >&2
podman pull --quiet --cert-dir "$home/certs" "$(grep -o "$2[^\"]*" compose.yaml)" >&2
sed -n 's/^#   //p' compose.yaml | sed -e 's/sudo //' -e 's/docker load/podman load --quiet/' -e '/docker compose/d' | bash -e >&2
# It prints its commands, which contain the secrets.
trap 'podman-compose down --timeout 2 >/dev/null 2>&1; podman network prune --force >/dev/null' EXIT
timeout 300 podman-compose --podman-path "$home/elsewhere/podman" up -d >"$home/podman.log" 2>&1 &
compose=$!
# Newer versions wait for healthy dependencies. Podman schedules health checks with systemd, which it cannot reach from here.
while kill -0 "$compose" 2>/dev/null; do
  for container in $(podman ps --quiet 2>/dev/null); do podman healthcheck run "$container" >/dev/null 2>&1 || true; done
  sleep 2
done
wait "$compose"
for _ in $(seq 60); do
  ! curl -sf --max-time 5 http://127.0.0.1/ || exit 0
  sleep 1
done
curl -sS --include --max-time 5 http://127.0.0.1/ >&2 || true
podman ps --all >&2
for container in $(podman ps --all --quiet); do podman logs --tail 10 "$container" >&2; done
exit 1
