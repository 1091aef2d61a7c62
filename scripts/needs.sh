# shellcheck shell=bash
# Installs what a test stage needs. Sourced by common.sh.

# need WORD...: provides each requirement in this shell, or exits with a message that explains how to get it.
# A word is a group of need_packages, or micromamba, seaweedfs (exports $weed), mailpit, npm or package.
need() {
  local word groups=()
  for word in "$@"; do
    case "$word" in
      micromamba) need_micromamba "this stage installs programs from conda-forge" ;;
      seaweedfs)
        weed=$(conda_program weed seaweedfs) || exit
        export weed
        ;;
      mailpit) need_on_path mailpit ;;
      # Node.js from other sources includes npm, and conflicts with Debian's.
      npm) command -v npm >/dev/null || groups+=(console) ;;
      package) groups+=(build) ;;
      *) groups+=("$word") ;;
    esac
  done
  need_packages "${groups[@]}"
  [[ " $* " != *" package "* ]] || scripts/package.sh --for-tests >&2 || die "the package could not be built; see above"
}

# need_micromamba REASON
need_micromamba() {
  command -v micromamba >/dev/null || die "$1, and micromamba is missing. Install it on the PATH:" \
    "https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html"
}

# conda_create PREFIX ARGUMENT...: installs packages from conda-forge.
conda_create() { with_lock conda micromamba create -y -q --always-copy --override-channels -c conda-forge -p "$@" >&2; }

# conda_program PROGRAM PACKAGE: prints the path of the program, from the PATH or else from conda-forge.
conda_program() {
  local conda_name=$1 conda_package=$2 directory
  if type -P "$1"; then return; fi
  directory=$(fixture "conda-$2" build_conda_program "$1" "$(renewed_every 30)") || return
  echo "$directory/bin/$1"
}

build_conda_program() {
  need_micromamba "$conda_name is not on the PATH, so it must come from conda-forge"
  conda_create "$1/prefix" "$conda_package"
  [ -x "$1/prefix/bin/$conda_name" ] || die "conda-forge's $conda_package has no program $conda_name"
  # A directory of its own keeps the programs of its dependencies off the PATH.
  mkdir "$1/bin"
  ln -s "../prefix/bin/$conda_name" "$1/bin/"
}

# need_on_path PROGRAM: for a program whose conda-forge package has the same name.
need_on_path() {
  local program
  program=$(conda_program "$1" "$1") || exit
  export PATH=$PATH:${program%/*}
}
