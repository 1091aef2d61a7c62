# Steps of e2e/sites.sh: the settings and the deletion of the site shop, and the job queue.
# shellcheck shell=bash disable=SC2154 # the lab sets the variables

job_field() { operator jobs get "$1" --json | jq -r ".item | $2"; }
job_error() { org_api "jobs/$1" | jq -r .error.code; }
queue_job() { operator "$@" --json | jq -r .receipt.wait.id; }
ansible_running() { ip netns pids "$(host 1)" | xargs ps -o args= -p | grep -c '[a]nsible-playbook' || true; }
running_steps() { on_site_host systemctl list-units --plain --no-legend --state=active "vt-step-$1:*"; }
step_running() { prints . running_steps "$1"; }

# Blocks every write to MariaDB, so that a job waits in the middle of its step.
lock_databases() {
  on_site_host systemd-run --quiet --collect --unit=e2e-lock mariadb -e 'FLUSH TABLES WITH READ LOCK; DO SLEEP(600)'
  expect_within 60 prints 'DO SLEEP' on_site_host mariadb -e 'SHOW PROCESSLIST'
}
unlock_databases() {
  local session
  session=$(on_site_host mariadb -Ne "SELECT id FROM information_schema.processlist WHERE info LIKE 'DO SLEEP%'")
  on_site_host mariadb -e "KILL $session"
}
# blocked_by_lock JOB: the cron jobs of other sites wait for the lock too, so the job's step must have started.
blocked_by_lock() { step_running "$1" && prints 'Waiting for backup lock' on_site_host mariadb -e 'SHOW PROCESSLIST'; }

step_configure() {
  local production staging
  production=$(env_field shop .url) staging=$(env_field shop/staging .url)
  show 0 sites configure shop/staging --basic-auth off --wait
  expect_exit 0 visit --fail --include "$staging/"
  expect_text "$work/out" '^X-Robots-Tag: noindex'
  expect_text "$work/out" "$staging/"
  expect_no_match -F "$production" "$work/out"
  show 0 sites configure shop/staging --basic-auth on --wait
}

step_cancel_and_reset() {
  local job
  lock_databases
  job=$(queue_job sites envs refresh shop/staging --yes)
  expect_within 180 blocked_by_lock "$job"
  show 0 jobs cancel "$job"
  expect_within 60 prints 'stopping' operator jobs logs "$job"
  unlock_databases
  show 9 jobs logs "$job" --follow
  [ "$(job_field "$job" .status)" = cancelled ] || fail "the job was not cancelled"
  expect_exit 0 running_steps "$job"
  expect_no_text "$work/out" .
  [ "$(site_field shop/staging .state)" = failed ] || fail "staging is not failed after the cancellation"
  show 0 sites reset shop/staging --wait
  [ "$(site_field shop/staging .state)" = active ] || fail "staging is not active after the reset"
}

step_server_crash() {
  local job
  lock_databases
  job=$(queue_job sites envs refresh shop/staging --yes)
  expect_within 180 blocked_by_lock "$job"
  [ "$(ansible_running)" != 0 ] || fail "Ansible is not running"
  stop_role KILL server
  expect_within 30 prints '^0$' ansible_running
  step_running "$job" || fail "the step did not outlive the server"
  unlock_databases
  start_server
  expect_within 300 serves
  show 0 jobs logs "$job" --follow
  [ "$(job_field "$job" .attempt)" = 2 ] || fail "the job did not succeed at its second attempt"
  show 0 jobs get "$job"
}

step_unreachable_host() {
  local job
  cut_between 1 "$site_host"
  job=$(queue_job sites configure shop --php-memory 384)
  expect_within 300 prints host_unreachable job_error "$job"
  show 9 site-hosts check web1
  expect_text "$work/out" "^unreachable: cannot connect to host web1 at 192.0.2.$site_host port 22"
  [ "$(site_field shop .state)" = active ] || fail "the site changed its state"
  heal
  show 0 jobs logs "$job" --follow
  [ "$(site_field shop .settings_pending)" = false ] || fail "the retry did not apply the settings"
  expect_within 60 prints 'web1 .* active' operator site-hosts list
}

step_delete() {
  local url env
  url=$(env_field shop .url) env=$(env_field shop .id)
  expect_exit 0 visit --fail "$url/"
  expect_exit 0 on_site_host test -e "/srv/vt/$env"
  spend_lab
  show 0 sites delete shop --yes --wait
  expect_refusal 22 'error: 404' visit --fail "$url/"
  expect_exit 0 on_site_host test ! -e "/srv/vt/$env"
  show 4 sites get shop/staging
}
