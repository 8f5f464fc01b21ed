#!/usr/bin/env bash
# Usage: image.sh NAME:TAG LAYER CONFIG
#
# Prints an image in the format of "docker save". LAYER is a tar file with its root. CONFIG is the JSON object "config"
# of an image, such as {"Entrypoint": ["/bin/sh"]}.
set -euo pipefail

parts="$(mktemp -d)"
trap 'rm -r "$parts"' EXIT
ln -s "$(realpath "$2")" "$parts/layer.tar"
digest="$(openssl dgst -sha256 -r "$2")" # several times faster than sha256sum
printf '{"architecture": "%s", "os": "linux", "config": %s, "rootfs": {"type": "layers", "diff_ids": ["sha256:%.64s"]}}' \
    "$(dpkg --print-architecture)" "$3" "$digest" >"$parts/config.json"
printf '[{"Config": "config.json", "RepoTags": ["%s"], "Layers": ["layer.tar"]}]' "$1" >"$parts/manifest.json"
tar -c --dereference -C "$parts" layer.tar config.json manifest.json
