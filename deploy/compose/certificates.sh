# shellcheck shell=bash
# Runs in a container before the nodes start. Makes the authority and the console's token once, and issues the
# certificates that are missing or older than 30 days.
set -euo pipefail
umask 077

issue() {
    [[ -n "$(find "$1/cert.pem" -mtime -30 2>/dev/null)" ]] || hypha ca issue "${@:2}" --out "$1" --lifetime 365d --force
}

[[ -e hypha-ca/ca.pem ]] || hypha ca init
for node in /members/node-*; do
    issue "$node/tls" "${node##*/}"
done
issue /members/operator/tls operator --client
issue /members/operator/https https --dns localhost --ip 127.0.0.1

hypha ca crl
hypha cert trust /members/*/tls --add hypha-ca

cd /members/operator
[[ -s token ]] || hypha console token operator --tokens console.tokens >token
