#!/bin/sh
# Starts swarmtop on the Node in its folder. To put it on the PATH, make a symbolic link to this file.

fail() {
  echo "swarmtop: $1" >&2
  exit 69
}

launcher=$(command -p readlink -f -- "$0")
folder=${launcher%/*}

[ -f "$folder/dist/cli.js" ] ||
  fail "$launcher works only in its unpacked folder: leave it there, and link to it with ln -s"
"$folder/node/node" --version >/dev/null ||
  fail "This machine can't run $folder/node/node: use an archive for its processor with glibc 2.28 or later and libatomic, or the container"

exec "$folder/node/node" "$folder/dist/cli.js" "$@"
