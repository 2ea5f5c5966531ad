# shellcheck shell=bash disable=SC2154
# Somebody tries the archive, and an integrator the SDKs.

step "From the archive to a demo booking"
export AUBERGE_URL=http://127.0.0.1:8080
boot
cp "$packages"/auberge-*-linux.tar.xz "$machine/root"
started=$(date +%s%3N)
# It runs until `destroy` kills it, which is no failure.
(trap - ERR; guide demo) >"$work/demo.log" &
eventually grep -q 'Auberge is ready' "$work/demo.log"
connect './auberge-*-linux/auberge'
book Munich
echo "That took $(($(date +%s%3N) - started)) ms."

step "The SDKs book, pay and cancel"
(cd "$work/typescript" && node journey.mjs)
"$work/python/bin/python" "$root/openapi/sdk/python/examples/journey.py"
destroy
