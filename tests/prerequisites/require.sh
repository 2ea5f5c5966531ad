# shellcheck shell=bash
# The shell's version of `prerequisites::require`.

# `require NAME REMEDY CHECK…` ends the script with a failure unless the command CHECK succeeds.
require() {
    "${@:3}" && return
    echo "missing: $1 ($2)" >&2
    exit 1
}

has() { command -v "$1" >/dev/null; }

# Whether this user can install Debian packages. `NO_INSTALL=1` forbids it.
may_install() { [ -z "${NO_INSTALL:-}" ] && [ "$(id -u)" = 0 ] && has apt-get; }

# Installs the Debian packages that are missing.
debian_packages() {
    local package missing=()
    for package in "$@"; do
        [ "$(dpkg-query --show --showformat '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
    done
    [ ${#missing[@]} = 0 ] && return
    may_install || return 1
    echo "installing ${missing[*]}"
    apt-get update -qq &&
        DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
}
