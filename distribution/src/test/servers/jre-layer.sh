#!/usr/bin/env bash
# Usage: jre-layer.sh JAVA_HOME LAYER
#
# Writes a tar file with a root like that of the image eclipse-temurin, from the files of this Debian machine: Java in
# /opt/java/openjdk, the shells, and the tools that every Debian and Ubuntu has.
set -euo pipefail

root="$(mktemp -d "$2.XXXXXX")"
trap 'rm -rf "$root" "$root.tar"' EXIT
chmod 755 "$root"
mkdir -p "$root"/{etc,home,root,opt/java/openjdk,usr/{bin,lib,lib64,sbin},var}
install -d -m 1777 "$root/tmp" "$root/var/tmp"
for folder in bin lib lib64 sbin; do ln -s "usr/$folder" "$root/$folder"; done
printf '%s\n' root:x:0:0:root:/root:/bin/bash nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin >"$root/etc/passwd"
printf '%s\n' root:x:0: nogroup:x:65534: >"$root/etc/group"

# A distribution's Java has links to /etc. What only a compiler or an unusual JVM reads is left out.
tar -c --dereference -C "$1" --exclude={src.zip,ct.sym,'classes_*.jsa'} bin conf lib release |
    tar -x -C "$root/opt/java/openjdk"

mapfile -t tools < <(dpkg --listfiles bash coreutils dash diffutils findutils grep gzip hostname mawk sed tar util-linux |
    grep -E '^(/usr)?/bin/.')
cp --dereference "${tools[@]}" "$root/usr/bin"
ln -s mawk "$root/usr/bin/awk"
cp /usr/sbin/useradd "$root/usr/sbin"
cp /etc/login.defs "$root/etc"

# Native libraries in jars, such as that of RocksDB, also need these.
mapfile -t native < <(/sbin/ldconfig --print-cache | awk '$1 ~ /^lib(stdc\+\+|gcc_s|dl|rt|pthread|z)\.so\./ { print $NF }')
{ ldd "${tools[@]}" /usr/sbin/useradd "${native[@]}" "$1"/lib/{server/libjvm,libjli,libnet}.so 2>/dev/null || true; } |
    grep -oE '\s/(usr/)?lib(64)?/\S+ ' | grep -vF "$(realpath "$1")" | xargs printf '%s\n' "${native[@]}" | sort -u |
    while read -r library; do install -D "$library" "$root$library"; done
cp -r --parents /usr/lib/locale/C.utf8 "$root"

tar -cf "$root.tar" -C "$root" .
mv "$root.tar" "$2"
