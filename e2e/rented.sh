#!/usr/bin/env bash
# The package on the servers that people rent: Debian 13 with an IPv4-only uplink, with KVM and without. The first machine has no KVM, and
# runs the server and the edge. Two hosts with real KVM join it and run an app and a VM; then the app moves to containers on the first machine.
# Needs root, a mirror of Debian, npm's registry, SeaweedFS in $weed and the output of ./dev package.
# e2e/rented.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/steps.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-rented}
hosts_count=4
hosts_ipv4=yes
hosts_ipv6=no
first=1 kvm_hosts=(2 3) services_host=4
home=${VT_E2E_HOME:-$(mktemp -d /var/tmp/vt-rented-XXXXXX)}
domain=vt.example.test
# vt setup signs the client in to this address.
registry=192.0.2.$first:8440/main
image=$registry/notes:1
roots=$home/services/pebble-root.pem
source e2e/lib/services.sh
source e2e/lib/machines.sh
source e2e/lib/kvm_hosts.sh
source e2e/lib/manual.sh
source e2e/rented/lab.sh
source e2e/rented/cluster.sh
source e2e/rented/app.sh
source e2e/rented/vm.sh

all_steps=(lab first store join deploy serve outbound private_range snapshot vm clock migrate console_with_kvm backup leave_kvm containers
  restore console_without_kvm)

finish() {
  local status=$? n
  if [ $status -ne 0 ]; then
    as_root_on $first journalctl --no-pager -u 'vt-*' -n "${VT_E2E_TAIL:-30}" -o cat >&2 || true
    for n in "${kvm_hosts[@]}"; do
      kvm_host_is_off "$n" || on_kvm_host "$n" "sudo journalctl --no-pager -u vt-agent -n ${VT_E2E_TAIL:-30} -o cat" >&2 < /dev/null || true
    done
  fi
  if ! keeps_hosts $status; then
    machine_delete template
    machine_delete $first
    hosts_down
    rm -rf --one-file-system "$home"
  else
    say "kept: VT_E2E_HOME=$home"
  fi
  rm -rf "$work"
  exit $status
}

compgen -G 'distribution/target/vt_*_amd64.deb' > /dev/null || die "there is no package; run ./dev package"
# Each emulated host needs most of a core, or its image pulls time out. A stage beside this one gets the rest.
[ ! -w /proc/self/autogroup ] || [ -z "${VT_TEST_STEPS:-}" ] || echo -12 >/proc/self/autogroup
trap finish EXIT
touch "$home/.hosts"
[ $# -gt 0 ] || set -- "${all_steps[@]}"
run_named_steps "$@"
echo "rented: passed"
