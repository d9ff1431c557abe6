# tools/setup/packages.sh: the packages of the machine's own Debian that a use of this project needs.
# Sourced by tools/setup.sh.
# shellcheck shell=bash

readonly LLVM_VERSION=19

# Whether Debian's packages can be had from where this machine gets its own.
is_debian() {
  [[ $(. /etc/os-release 2>/dev/null && printf '%s' "${ID:-}") == debian ]]
}

# packages_for USE: one package a line. USE is native (the command line), unit, desktop, web, lint or test.
packages_for() {
  local -a list=(g++ cmake ninja-build ccache git python3)
  if ! is_debian; then list+=(pkg-config libfmt-dev nlohmann-json3-dev libcli11-dev libyaml-dev); fi
  case $1 in
    desktop) list+=(pkg-config libsdl2-dev libgl-dev) ;;
    web) list+=("clang-$LLVM_VERSION" "lld-$LLVM_VERSION" "llvm-$LLVM_VERSION" patchelf) ;;
    lint) list+=(pkg-config libsdl2-dev libgl-dev "clang-tidy-$LLVM_VERSION" shellcheck) ;;
    test)
      list+=("clang-$LLVM_VERSION" "lld-$LLVM_VERSION" "llvm-$LLVM_VERSION" patchelf)
      list+=("libclang-rt-$LLVM_VERSION-dev" pkg-config libsdl2-dev libgl-dev libgl1-mesa-dri)
      list+=(binutils chromium curl fonts-dejavu-core nghttp2-client strace xauth xvfb)
      list+=("clang-tidy-$LLVM_VERSION" shellcheck)
      ;;
  esac
  printf '%s\n' "${list[@]}"
}

# The command that a package is wanted for, if that is all it is wanted for.
command_of() {
  case $1 in
    ninja-build) echo ninja ;;
    "clang-$LLVM_VERSION") echo "clang++-$LLVM_VERSION" ;;
    "lld-$LLVM_VERSION") echo "wasm-ld-$LLVM_VERSION" ;;
    nghttp2-client) echo nghttp ;;
    pkg-config | ccache | chromium | cmake | curl | git | g++ | patchelf | python3 | shellcheck | strace | xauth) echo "$1" ;;
    "clang-tidy-$LLVM_VERSION") echo "$1" ;;
    xvfb) echo Xvfb ;;
  esac
}

# The packages of packages_for USE that are not there. Tools may come from elsewhere, so they are
# looked up by their commands.
missing_packages() {
  local package command
  local -A installed=()
  while read -r package; do
    installed[$package]=1
  done < <(dpkg-query --show --showformat '${db:Status-Status} ${Package}\n' 2>/dev/null | sed -n 's/^installed //p')
  while read -r package; do
    command=$(command_of "$package")
    if [[ -n $command ]] && command -v "$command" >/dev/null; then continue; fi
    if [[ -z ${installed[$package]:-} ]]; then printf '%s\n' "$package"; fi
  done < <(packages_for "$1")
  case $1 in
    web | lint | test) command -v node >/dev/null || printf 'nodejs\n' ;;&
    lint | test) command -v npm >/dev/null || printf 'npm\n' ;;&
  esac
  # pip only serves to fetch some items; a cache that has them needs no pip.
  for package in $(items_for "$1"); do
    if ! item_ready "$package" && [[ $(kind_of_item "$package") == pip ]]; then
      if ! python3 -m pip --version >/dev/null 2>&1; then printf 'python3-pip\n'; fi
      break
    fi
  done
}

plan_packages() {
  local package
  local -a missing
  mapfile -t missing < <(missing_packages "$1")
  if ((${#missing[@]} == 0)); then return; fi
  if ! command -v apt-get >/dev/null; then
    # Libraries are looked for by CMake, which says what it lacks.
    local -a tools=()
    for package in "${missing[@]}"; do
      if [[ $package != lib* && $package != nlohmann* ]]; then tools+=("$package"); fi
    done
    if ((${#tools[@]} == 0)); then return; fi
    die 1 "this machine has no apt; install what these Debian packages hold: ${missing[*]}"
  fi
  if ((EUID != 0)); then
    if ! command -v sudo >/dev/null; then
      die 1 "these Debian packages are missing, and neither root nor sudo is here to install them: apt-get install ${missing[*]}"
    fi
    # Ask for the password now, while the terminal is not hidden behind a step.
    sudo -v || die 1 "sudo was refused; as root, run: apt-get install ${missing[*]}"
  fi
  say "These Debian packages are missing and will be installed: ${missing[*]}"
  plan apt packages "Debian packages (${#missing[@]})" "install_packages ${missing[*]}"
}

as_root() {
  if ((EUID == 0)); then "$@"; else sudo "$@"; fi
}

install_packages() {
  local -a options=(-o DPkg::Lock::Timeout=300 -o Acquire::Retries=2)
  # An unrelated source that cannot be refreshed is no reason to stop; a package that cannot be
  # found afterwards is.
  as_root apt-get "${options[@]}" update || true
  as_root env DEBIAN_FRONTEND=noninteractive apt-get "${options[@]}" install --yes --no-install-recommends "$@"
}
