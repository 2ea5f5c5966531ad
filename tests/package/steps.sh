# shellcheck shell=bash disable=SC2154
# The steps of `run`: a machine with systemd, the guide's commands, and a guest.

machine=$work/machine

step() { printf '\n-- %s\n' "$*"; }
fail() { echo "FAILED: $*" >&2; exit 1; }
# `expect SUBJECT FOUND WANTED`
expect() { [ "$2" = "$3" ] || fail "$1: expected '$3', found '$2'"; }
http() { curl --silent --show-error --fail-with-body --max-time 60 --noproxy '*' "$@"; }

# Prints the links of the pages in these files and folders that lead to no file.
dead_links() {
    grep -rHoP --include='*.md' '\]\(\K[^):#]+(?=[)#])' "$@" | while IFS=: read -r page link; do
        [ -e "$(dirname "$page")/$link" ] || echo "$page: $link"
    done
}

# Repeats a command for up to five minutes.
eventually() {
    local deadline=$((SECONDS + 300))
    until "$@" >"$work/attempt" 2>&1; do
        [ $SECONDS -lt $deadline ] || fail "$*: $(cat "$work/attempt")"
        sleep 0.2
    done
}

# Prepares new namespaces for the network and for mounts. When their shell ends, so does everything that it has started.
isolate() {
    ip link set lo up
    echo "127.0.0.1 localhost inn booking.example.com" >"$work/hosts"
    mount --bind "$work/hosts" /etc/hosts
    trap 'echo "failed in line $LINENO of ${BASH_SOURCE[0]:-}: $BASH_COMMAND" >&2' ERR
    trap '[ $? = 0 ] || on_machine "journalctl --unit auberge --lines 40 --no-pager" || true; destroy; jobs -p | xargs -r kill; wait' EXIT
}

# Boots an empty Debian. The folder $work/disk is its second disk, /mnt, which outlives it.
boot() {
    cp -a "$debian" "$machine"
    cp "$work/hosts" "$machine/etc/hosts"
    echo inn >"$machine/etc/hostname"
    mkdir -p "$work/disk"
    SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 systemd-nspawn --quiet --boot --register=no --keep-unit --console=pipe --link-journal=no \
        --directory "$machine" --bind "$work/disk:/mnt" </dev/null >"$work/console" 2>&1 &
    nspawn=$!
    eventually on_machine 'systemctl is-active multi-user.target'
}

# Cuts the power, and loses the first disk.
destroy() {
    [ -n "${nspawn:-}" ] || return 0
    pgrep --parent "$nspawn" | xargs -r kill -KILL || true
    wait "$nspawn" || true
    nspawn=""
    rm -rf --one-file-system "$machine"
}

# `on_machine SCRIPT [FOLDER]` runs commands in a login's environment. The first failure ends them.
on_machine() {
    nsenter --all --target "$(pgrep --parent "$nspawn" --exact systemd)" \
        env --ignore-environment --chdir="${2:-/root}" HOME=/root PATH=/usr/sbin:/usr/bin bash -euo pipefail -c "$1" </dev/null
}

# `guide NAME [FOLDER]` runs the block of commands that follows `<!-- tested: NAME -->` in the docs.
guide() {
    local page commands
    page=$(grep -rlx -- "<!-- tested: $1 -->" "$root/docs") || fail "the docs have no block $1"
    commands=$(sed -n "/^<!-- tested: $1 -->$/,/^\`\`\`$/p" "$page" | sed '1,2d;$d')
    [ -n "$commands" ] || fail "the block $1 is empty"
    printf '%s\n' "$commands" | sed 's/^/$ /' >&2
    on_machine "$commands" "${2:-}"
}

# `connect PROGRAM` creates an OAuth client, and exports it with the names that the SDKs' examples read.
connect() {
    local client
    client=$(on_machine "$1 client create --name test --json --scope 'reservations:read reservations:write payments:read payments:write'")
    AUBERGE_CLIENT_ID=$(jq -r .client_id <<<"$client") AUBERGE_CLIENT_SECRET=$(jq -r .client_secret <<<"$client")
    export AUBERGE_CLIENT_ID AUBERGE_CLIENT_SECRET
}

# `api PATH [JSON]`
api() {
    local token
    token=$(http "$AUBERGE_URL/oauth/token" -d grant_type=client_credentials -u "$AUBERGE_CLIENT_ID:$AUBERGE_CLIENT_SECRET" | jq -r .access_token)
    http "$AUBERGE_URL$1" --oauth2-bearer "$token" ${2:+--json "$2"}
}

stay="check_in=$(date -d '+30 days' +%F)&check_out=$(date -d '+32 days' +%F)&guests=2"
hotel_in() { http "$AUBERGE_URL/v1/search/hotels?city=$1&$stay&limit=1" | jq -er '.items[0].id'; }
status_of() { api "/v1/reservations/$1" | jq -r .status; }
is_confirmed() { [ "$(status_of "$1")" = confirmed ]; }

# Books and pays for a room in a city, and sets `reservation`.
book() {
    local offer
    eventually hotel_in "$1"
    offer=$(http "$AUBERGE_URL/v1/hotels/$(hotel_in "$1")/offers?$stay" | jq -e '.items[0].offer')
    # After a start, sales wait for the backups and the bank.
    eventually api /v1/reservations '{"offer": '"$offer"', "guest": {"name": "Ada Lovelace", "email": "ada@example.org"}}'
    reservation=$(jq -er .id "$work/attempt")
    api /v1/payments '{"reservation_id": "'"$reservation"'", "payment_method": "pm_card_visa"}' >/dev/null
    eventually is_confirmed "$reservation"
}
