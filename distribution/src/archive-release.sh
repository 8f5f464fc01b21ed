# shellcheck shell=bash
# The release in this archive, as its build has filled it in.
readonly RELEASE_NUMBER='${release.number}' RELEASE_COMMIT='${release.commit}'
