# shellcheck shell=bash disable=SC2154
# A hotel lives with the package and its guide: it installs, takes bookings, backs up, upgrades, goes back, and loses its machine.

export AUBERGE_URL=https://booking.example.com CURL_CA_BUNDLE=$work/roots.pem

# Pebble stands in for Let's Encrypt.
start_authority() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=localhost -addext subjectAltName=DNS:localhost \
        -addext basicConstraints=critical,CA:false -keyout "$work/pebble.key" -out "$work/pebble.pem" 2>/dev/null
    jq -n --arg work "$work" '{pebble: {listenAddress: "127.0.0.1:14000", managementListenAddress: "127.0.0.1:15000", httpPort: 80,
        tlsPort: 443, certificate: "\($work)/pebble.pem", privateKey: "\($work)/pebble.key"}}' >"$work/pebble.json"
    PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config "$work/pebble.json" >"$work/pebble.log" 2>&1 &
    eventually http --cacert "$work/pebble.pem" https://localhost:15000/roots/0
    cat "$work/attempt" "$work/pebble.pem" >"$work/roots.pem"
}

# A new machine that trusts the authority, with the package installed.
install_package() {
    boot
    cat "$work/roots.pem" >>"$machine/etc/ssl/certs/ca-certificates.crt"
    cp "$packages"/auberge_*.deb "$machine/root"
    guide install
}

is_ready() { http "$AUBERGE_URL/readyz"; }
# Whether the service runs this program.
runs() { cmp "$1" <(on_machine 'cat "/proc/$(systemctl show --property MainPID --value auberge)/exe"'); }
browse() { http --location --cookie "$work/cookies" --cookie-jar "$work/cookies" "$@"; }

# `submit PAGE ACTION NAME=VALUE...` sends a form of a page, with its hidden fields.
submit() {
    local hidden field fields=()
    hidden=$(browse "$1" | sed -n -e 's|&#x2f;|/|g' -e "\|<form [^>]*action=\"$2\"|,\|</form>|p" |
        grep -oP 'type="hidden" name="\K[^"]+" value="[^"]*') || fail "$1 has no form for $2"
    for field in ${hidden//\" value=\"/=} "${@:3}"; do fields+=(--data-urlencode "$field"); done
    browse "$AUBERGE_URL$2" "${fields[@]}"
}

has_backup_after() {
    local point
    point=$(on_machine 'auberge backup list --json --recovery auberge-recovery.json' | jq -er .latest_point)
    [[ $point == [0-9]* && $point > $1 ]]
}

step "Install and start"
start_authority
install_package
# The restore must bring this setting back.
sed -i 's|^\[acme\]$|&\ndirectory = "https://localhost:14000/dir"|' "$machine/etc/auberge/cluster.toml"
guide start
eventually is_ready
runs "$work/deb/usr/bin/auberge"
expect "the service's user" "$(on_machine 'stat --format %U "/proc/$(systemctl show --property MainPID --value auberge)"')" auberge

step "Set up, and book a room"
eventually guide link
link=$(guide link | grep -o 'https://.*')
submit "$link" /setup name=Ada email=ada@inn.example 'password=a horse walks into an inn' >/dev/null
jq -c . "$root/tests/package/inn.json" >"$machine/root/inn.jsonl"
on_machine 'auberge import hotels inn.jsonl'
connect auberge
book Annecy
first=$reservation

step "Back up"
on_machine 'nsenter --mount --target "$(systemctl show --property MainPID --value auberge)" test ! -w /tmp -a ! -w /var/tmp' ||
    fail "the service would accept backups in a temporary folder"
on_machine 'install --directory --owner auberge /mnt/backups'
submit "$AUBERGE_URL/operate/settings/backups" /operate/settings/backups target=/mnt/backups >/dev/null
eventually compgen -G "$work/disk/backups/*"
eventually is_ready
[[ $(browse "$AUBERGE_URL/operate/settings/backups") == *"on this machine only"* ]] || fail "a local folder passes for off-site"
submit "$AUBERGE_URL/operate/settings/backups" /operate/recovery-file >"$work/auberge-recovery.json"
cp "$work/auberge-recovery.json" "$machine/root"
eventually has_backup_after 0
guide verify
guide archive
on_machine 'auberge backup verify auberge-*.backup'

step "Upgrade"
mkdir "$machine/root/next"
DPKG_DEB_COMPRESSOR_TYPE=none "$root/nodes/deploy/deb/build" "$next" "$machine/root/next" 1000
guide upgrade /root/next
eventually is_ready
runs "$next"
cmp "$work/deb/usr/bin/auberge" "$machine/usr/lib/auberge/auberge.previous"
[ -e "$machine/var/lib/auberge/upgrade/before.backup" ] || fail "the next release has migrated nothing"
expect "the booking after the upgrade" "$(status_of "$first")" confirmed
book Annecy
undone=$reservation

step "Go back"
guide go-back
eventually is_ready
runs "$work/deb/usr/bin/auberge"
expect "the booking before the upgrade" "$(status_of "$first")" confirmed
expect "the booking after the upgrade" "$(status_of "$undone" 2>/dev/null || true)" 404
book Annecy
last=$reservation
eventually has_backup_after "$(date --utc --date '+1 second' +%Y%m%dT%H%M%S)"

step "Lose the disk, and restore"
destroy
install_package
cp "$work/auberge-recovery.json" "$machine/root"
guide restore
eventually is_ready
grep -q '^directory = "https://localhost' "$machine/etc/auberge/cluster.toml" || fail "the settings were not restored"
expect "the first booking" "$(status_of "$first")" confirmed
expect "the last booking" "$(status_of "$last")" confirmed
book Annecy
eventually has_backup_after "$(date --utc --date '+1 second' +%Y%m%dT%H%M%S)"
on_machine 'auberge check'

step "Lose the disk again, and start the new machine by mistake"
destroy
install_package
cp "$work/auberge-recovery.json" "$machine/root"
guide start
eventually guide link
guide restore-in-place
eventually is_ready
grep -q '^directory = "https://localhost' "$machine/etc/auberge/cluster.toml" || fail "the settings were not restored"
expect "the last booking" "$(status_of "$reservation")" confirmed

step "Remove the package"
on_machine 'apt-get purge --yes auberge >/dev/null; ! systemctl is-active auberge'
[ -e "$machine/var/lib/auberge/cluster.key" ] || fail "the data was removed"
