# Sourced by scripts that call a server: `start_server` starts one with demo hotels and a sandbox bank, `wait_for_server` waits
# until it is ready. Afterwards `$url` is its address, `$data/admin.json` holds an operator's OAuth client, and `$files` is a
# folder for other files.
# `start_server URL` gives it the address of a stand-in for Beds24.
# Expects `root`, the folder of the repository, and tests/prerequisites/require.sh.

start_server() {
    require curl "run tests/prerequisites/install" has curl
    program="$root/target/debug/auberge"
    if [ ! -x "$program" ]; then
        echo "target/debug/auberge is missing: run \`cargo build\` first" >&2
        exit 1
    fi
    files="$(mktemp -d)"
    data="$files/data"
    trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$files"' EXIT
    local address
    address="$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print("127.0.0.1:%d" % s.getsockname()[1])')"
    url="http://$address"
    # Generated invite codes must not reach the live service.
    AUBERGE_CHANNELS__BEDS24_URL="${1:-http://127.0.0.1:1}" "$program" serve --data "$data" --http "$address" >"$files/log" 2>&1 &
    server=$!
}

wait_for_server() {
    for _ in $(seq 600); do
        curl --silent --fail --output /dev/null "$url/readyz" && [ -e "$data/admin.json" ] && return
        kill -0 "$server" 2>/dev/null || break
        sleep 0.2
    done
    cat "$files/log" >&2
    exit 1
}
