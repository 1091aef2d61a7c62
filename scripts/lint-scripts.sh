#!/usr/bin/env bash
# Runs ShellCheck on shell scripts, Ruff and mypy on Python, phpcs on PHP, and ansible-lint, except for the files in scripts/lint-exempt.txt.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
need_packages lint

# sources EXTENSION
sources() {
  find . \( -name target -o -name .git -o -name .dev -o -name node_modules -o -path ./guest/build \) -prune -o -name "*.$1" -printf '%P\n' |
    grep -vxFf scripts/lint-exempt.txt | sort
}
mapfile -t shell < <(sources sh)
mapfile -t python < <(sources py)

shellcheck --external-sources "${shell[@]}"

# Debian 12 has no Ruff. It comes from the PATH or from conda-forge; Pyflakes stands in where neither has it.
if command -v ruff micromamba >/dev/null && ruff=$(conda_program ruff ruff); then
  "$ruff" check --quiet --no-cache --isolated --select E,F,I,B --line-length 150 "${python[@]}"
else
  say "Ruff is not installed: checking Python with Pyflakes"
  pyflakes3 "${python[@]}"
fi
# Tests need no types.
mapfile -t typed < <(printf '%s\n' "${python[@]}" | grep -Ev '^((sites|scripts)/tests|e2e/postgres/clients)/')
/usr/bin/mypy --strict --config-file scripts/mypy.ini --cache-dir guest/build/mypy --no-error-summary "${typed[@]}"

# Debian 13 has no PHP_CodeSniffer, so every system unpacks Debian 12's.
unpack_phpcs() {
  cd "$1"
  debian_apt bookworm download php-codesniffer
  dpkg-deb -x php-codesniffer_*.deb .
}
phpcs=$(fixture phpcs unpack_phpcs)
mapfile -t php < <(sources php | grep '^sites/')
php -d "include_path=$phpcs/usr/share/php" "$phpcs/usr/bin/phpcs" -q --standard=PSR12 "${php[@]}"

# Ansible refuses the non-blocking descriptors that some CI systems pass.
(cd sites/ansible && LC_ALL=C.UTF-8 ansible-lint -q --offline --nocolor playbooks </dev/null 2>&1 | cat)
