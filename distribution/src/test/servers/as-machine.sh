#!/usr/bin/env -S unshare --mount --uts bash
# shellcheck shell=bash
# Usage: as-machine.sh FOLDER NAME COMMAND...
#
# Runs a command with the name and the files of a machine of machines.sh. The caller has entered its network.
set -euo pipefail
folder="$1" name="$2"

hostname "$name"
for file in "$folder"/etc/*; do mount --bind "$file" "/etc/${file##*/}"; done
[[ ! -d "$folder/homes/$name" ]] || mount --bind "$folder/homes/$name" "$folder/home"

# A server has its own /tmp. The folder around FOLDER stays visible, like a network file system.
if [[ "$name" != user ]]; then
    shared="${folder%/*}" tmp="$folder/tmp/$name"
    install -d -m 1777 "$tmp"
    if [[ "$shared" == /tmp/* ]]; then
        mkdir -p "$tmp${shared#/tmp}"
        mount --rbind "$shared" "$tmp${shared#/tmp}"
    fi
    mount --rbind "$tmp" /tmp
fi
exec "${@:3}"
