#!/bin/sh
# needrestart runs this instead of "systemctl restart vt-edge". A reload also replaces the process, but keeps the ports open.
set -eu
edge=$(systemctl show --value --property MainPID vt-edge.service)
[ "$edge" != 0 ] || exit 0
children=$(cat /proc/"$edge"/task/*/children 2>/dev/null) || true

# needrestart also reports a predecessor that is still draining. Reloading for that one would add a process with each run of apt.
for pid in $edge $children; do
  if grep -Eqs '^[^ ]+ ..x. .* /(usr|lib|lib64|opt)/.* \(deleted\)$' "/proc/$pid/maps"; then
    exec systemctl reload vt-edge.service
  fi
done
