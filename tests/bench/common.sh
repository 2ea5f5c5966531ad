# What the scripts that take figures share: sourced by them, from the repository's root, once they have set
# `seconds`, `steps` and `keep`. Needs curl and jq, and for PostgreSQL a Debian with it, or root to install it.

here=tests/bench
# On a disk, which /tmp need not be: what is measured includes writing.
work=$(mktemp -d "${BENCH_DIR:-/var/tmp}/auberge-bench.XXXXXX")
chmod 755 "$work"
figures=$work/figures.jsonl
touch "$figures"
# Apart from other builds, because it has other flags.
target=${CARGO_TARGET_DIR:-target}/bench
# What is measured; AUBERGE_BIN names one that is built already.
program=${AUBERGE_BIN:-$target/dist/auberge}
postgres=
# Bookings are made by partners, whose holds are admitted like those of any other. Guests book in the step `guests`. The limits of both are out of
# the way.
partners=(--partners 96)
export AUBERGE_RESERVATIONS__CLIENT_UNPAID_HOLDS_DEFAULT=1000000
export AUBERGE_RESERVATIONS__ADDRESS_ROOMS_MAX=1000000 AUBERGE_RESERVATIONS__ADDRESS_PROPERTY_ROOMS_MAX=1000000

say() { printf '%s %s\n' "$(date +%T)" "$*" >&2; }
fail() { say "$*"; exit 1; }
wants() { [[ ,$steps, == *,$1,* ]]; }
calc() { jq -n "$1"; }

# Since the machine started: the ticks in which its processors worked, and those in which a hypervisor did not let them.
machine_ticks() { awk '$1 == "cpu" {print "[" $2 + $3 + $4 + $7 + $8 "," $9 "]"}' CONVFMT=%.0f /proc/stat; }
ticks_at_start=$(machine_ticks)

# The program and the small ones that are measured beside it, unless one is given. The profile `dist`, with the symbols and frame pointers
# that profiles need.
build() {
    [[ -z ${AUBERGE_BIN:-} ]] || return 0
    say "building"
    RUSTFLAGS='-C force-frame-pointers=yes' CARGO_PROFILE_DIST_STRIP=false cargo build --profile dist --quiet --target-dir "$target" \
        -p auberge -p edge -p pdf -p mail --bin auberge --example plain --example speed --example mail_speed
    ticks_at_start=$(machine_ticks)
}

stop() { # PID: asks it to end, waits for up to 30 s, then insists
    [[ -n $1 ]] || return 0
    kill "$1" 2>/dev/null || return 0
    for _ in $(seq 300); do
        kill -0 "$1" 2>/dev/null || return 0
        sleep 0.1
    done
    kill -9 "$1" 2>/dev/null || true
}

# A line of the table: what, ours, what it is compared with, its value, ratio, the target, and whether it is met.
figure() {
    jq -cn --arg name "$1" --arg unit "$2" --argjson ours "$3" --arg against "$4" --argjson theirs "${5:-null}" \
        --argjson ratio "${6:-null}" --arg target "$7" --argjson met "$8" \
        '{$name, $unit, $ours, $against, $theirs, $ratio, $target, $met}' >>"$figures"
}

until_ready() { # URL LOG [ARGUMENT OF CURL…]: for up to 60 s
    for _ in $(seq 6000); do
        curl -fs -o /dev/null --max-time 5 "${@:3}" "$1" && return 0
        sleep 0.005
    done
    fail "no answer from $1; $(tail -n 3 "$2" 2>/dev/null)"
}

until_printed() { # PID LOG PATTERN: for up to five minutes
    local end=$((SECONDS + 300))
    until grep -qs "$3" "$2"; do
        kill -0 "$1" 2>/dev/null && ((SECONDS < end)) || fail "no line matches '$3': $(tail -n 1 "$2")"
        sleep 0.01
    done
}
until_announced() { until_printed "$1" "$2" '^Auberge is ready'; } # PID LOG of a server
until_counting() { until_printed "$1" "$2" '^counting$'; }         # PID LOG of a load

told() { # FILE: a load's report in a line
    say "  $(jq -r 'def kinds: if . == {} then "" else " " + tostring end;
        "\(.successes_per_second | floor)/s, p50 \(.latency_ms.p50) ms, p99 \(.latency_ms.p99) ms, longest gap \(.longest_gap_ms | floor) ms, " +
        (if .refused + .late > 0 then "\(.refused) refused, \(.late) not sent in time, " else "" end) +
        "\(.failed) failed\(.failures | kinds)"' "$1")"
}

load() { # FILE ARGUMENTS…: the report as JSON in FILE
    local file=$work/$1 lasts=$seconds argument before=
    shift
    for argument in "$@"; do
        [[ $before != --seconds ]] || lasts=$argument
        before=$argument
    done
    timeout $((lasts + 120)) "$program" load --json "${partners[@]}" "$@" >"$file" 2>"$file.log" ||
        fail "load $* failed: $(tail -n 1 "$file.log")"
    told "$file"
}

grow() { # COUNT ADMIN URL: makes at least so many reservations; sets `made`
    local count
    made=0
    while [[ $made -lt $1 ]]; do
        # Each load has a client of its own, which can use a million idempotency keys an hour.
        count=$(($1 - made < 500000 ? $1 - made : 500000))
        load grow.json --mix hold --admin "$2" --url "$3" --connections 256 --seconds 400 --count "$count"
        made=$((made + $(jq .successes "$work/grow.json")))
    done
}

settings_for_groups() { # COUNT: of a server with so many groups besides that of `channels`. Six other services have one each.
    printf '[services.%s]\nshards = %s\n' reservations $((($1 - 6) / 2)) payments $((($1 - 6) / 2))
}

# The most holds a second, then SHARE times as many offered: `peak`, and the report of the second in overload.json. The server has as
# many connections as it can use, and refuses what it cannot do in time.
overload() { # SHARE ADMIN URL
    load peak.json --mix hold --admin "$2" --url "$3" --connections 256 --seconds "$seconds"
    peak=$(jq '.successes_per_second | round' "$work/peak.json")
    offer "$1" "$2" "$3"
}

offer() { # SHARE ADMIN URL: so many times as many holds as `peak`
    load overload.json --mix hold --admin "$2" --url "$3" --connections 4096 --seconds "$seconds" \
        --per-second "$(calc "$peak * $1 | ceil")" --recovery "$(calc "[$peak / 2, 50] | max | ceil")"
}

# Records what the threads of these processes run and wait for, if `profile` is set. That slows them down.
record_threads() { # PID…
    [[ -n $profile ]] || return 0
    command -v perf >/dev/null || fail "no perf: install it (Debian: linux-perf)"
    perf record -q -g -m 2048 -k CLOCK_REALTIME -e cpu-clock/period=1000000/ -e context-switches/period=1/ --switch-events \
        --no-buildid -o "$work/threads.perf" -p "$(IFS=,; echo "$*")" &
    recording=$!
}

explain_gaps() { # LOAD NAME: ends the recording, and writes the profile of the load's longest gaps to profile.d/NAME.md
    [[ -n $profile ]] || return 0
    kill -INT "$recording"
    wait "$recording" || true
    # The log's last line is written when the load begins to count.
    "$here/gaps" "$work/threads.perf" "$work/$1.json" "$(date -r "$work/$1.log" +%s.%N)" | tee "$here/profile.d/$2.md" >&2
}

ticks() { sed 's/.*) //' "/proc/$1/stat" | cut -d' ' -f12,13 | tr ' ' + | { read -r sum; echo $((sum)); }; }
memory_mb() { calc "$(awk -v field="$2:" '$1 == field {print $2}' "/proc/$1/status") / 1000"; } # PID FIELD
resident_mb() { memory_mb "$1" VmRSS; }

as_postgres() { if [[ $(id -u) == 0 ]]; then (cd "$work" && runuser -u postgres -- "$@"); else "$@"; fi; }

start_postgres() {
    if ! compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null && [[ $(id -u) == 0 ]]; then
        say "installing PostgreSQL"
        DEBIAN_FRONTEND=noninteractive apt-get install -y -q postgresql postgresql-contrib >"$work/apt.log" 2>&1 ||
            fail "apt-get did not install postgresql: $(tail -n 1 "$work/apt.log")"
    fi
    local bin
    bin=$(compgen -G '/usr/lib/postgresql/*/bin' | sort -V | tail -n 1) || fail "no PostgreSQL: install it, or leave out hold"
    mkdir "$work/postgres"
    cp "$here"/postgres/*.sql "$work/postgres/"
    [[ $(id -u) != 0 ]] || chown -R postgres: "$work/postgres"
    as_postgres "$bin/initdb" -D "$work/postgres/data" -E UTF8 --locale C.UTF-8 -A trust >"$work/initdb.log"
    # The default configuration, but for where it listens.
    as_postgres "$bin/pg_ctl" -D "$work/postgres/data" -w -t 60 -l "$work/postgres/log" \
        -o "-c listen_addresses= -k $work/postgres" start >/dev/null
    postgres=$bin
    as_postgres createdb -h "$work/postgres" bench
    as_postgres timeout 300 psql -h "$work/postgres" -q -v ON_ERROR_STOP=1 -f "$work/postgres/schema.sql" bench
}

stop_postgres() {
    [[ -n $postgres ]] || return 0
    as_postgres "$postgres/pg_ctl" -D "$work/postgres/data" -m immediate -w -t 30 stop >/dev/null 2>&1 || true
    postgres=
}

pgbench_rate() { # CLIENTS: transactions a second
    as_postgres timeout $((seconds + 60)) pgbench -h "$work/postgres" -n -c "$1" -j 2 -T "$seconds" -f "$work/postgres/hold.sql" bench |
        sed -n 's/^tps = \([0-9.]*\).*/\1/p'
}

# The transaction of a hold, alone: sets `transactions` (a second, the better of 16 and 64 clients) and `version`.
measure_postgres() {
    start_postgres
    say "PostgreSQL, 16 and 64 clients, $seconds s each"
    local with16 with64
    with16=$(pgbench_rate 16)
    say "  16 clients: $with16/s"
    with64=$(pgbench_rate 64)
    say "  64 clients: $with64/s"
    transactions=$(calc "[$with16, $with64] | max")
    version=$("$postgres/postgres" --version | sed 's/.*(PostgreSQL) \([0-9]*\).*/\1/')
    stop_postgres
}

clean_work() {
    stop_postgres
    if [[ -n $keep ]]; then say "kept: $work"; else rm -rf "$work"; fi
}

# The end: REPORT… are the loads' reports, by name. Writes $json if it is named, and prints the table.
print_figures() {
    local machine reports result steal
    steal=$(calc "[$ticks_at_start, $(machine_ticks)] | transpose | map(.[1] - .[0]) | 100 * .[1] / add | round")
    machine=$(jq -cn --arg processor "$(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | head -n 1)" --argjson cores "$(nproc)" \
        --arg file_system "$(df --output=fstype "$work" | tail -n 1)" --arg date "$(date -u +%F)" --argjson steal_percent "$steal" \
        '{$processor, $cores, $file_system, $date, $steal_percent}')
    reports=$(for name in "$@"; do
        [[ ! -f $work/$name.json ]] || jq -c --arg name "$name" '{($name): del(.url, .gaps)}' "$work/$name.json"
    done | jq -cs 'add // {}')
    result=$(jq -s --argjson machine "$machine" --argjson reports "$reports" '{$machine, figures: ., $reports}' "$figures")
    [[ -z $json ]] || printf '%s\n' "$result" >"$json"
    jq -r '
        def shown: if . == null then "" elif . >= 100 then (round | tostring) else ((. * 100 | round) / 100 | tostring) end;
        "\(.machine.processor), \(.machine.cores) cores, \(.machine.file_system), \(.machine.date), \(.machine.steal_percent) % steal time\n",
        "| what | here | compared with | ratio | goal |", "|---|---|---|---|---|",
        (.figures[] | "| \(.name) | \(.ours | shown) \(.unit) | \(.against)\(if .theirs != null then ": \(.theirs | shown)" else "" end) | " +
            "\(if .ratio then "\(.ratio | shown) ×" else "" end) | \(.target)\(if .met then "" else " (missed)" end) |")' <<<"$result"
    [[ -n $json ]] || printf '\n```json\n%s\n```\n' "$result"
}
