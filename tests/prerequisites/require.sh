# The shell's version of `prerequisites::require`. Scripts source it after setting `root` to the repository's folder.

# `require NAME REMEDY CHECK…` succeeds if the command CHECK does. Otherwise it ends the script with a failure in continuous
# integration; elsewhere it adds NAME to the list that `tests/run` prints at its end, and returns 1.
require() {
    "${@:3}" && return
    if [ -n "${CI:-}" ]; then
        echo "missing: $1 ($2)" >&2
        exit 1
    fi
    echo "skipped: $1 ($2)" >&2
    mkdir -p "$root/target"
    printf '%s\t%s\t%s\t%s\n' "$1" "$2" "${TEST_PART:-$0}" "${TEST_PART:-}" >>"$root/target/skipped.tsv"
    return 1
}

has() { command -v "$1" >/dev/null; }

# Installs the Debian packages that are missing. Needs root; `NO_INSTALL=1` turns it off.
debian_packages() {
    local package missing=()
    for package in "$@"; do
        [ "$(dpkg-query --show --showformat '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
    done
    [ ${#missing[@]} = 0 ] && return
    [ -z "${NO_INSTALL:-}" ] && [ "$(id -u)" = 0 ] && has apt-get || return 1
    echo "installing ${missing[*]}"
    apt-get update -qq &&
        DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
}
