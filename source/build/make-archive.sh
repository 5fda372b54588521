#!/bin/sh
# `npm run archive`: the files of the npm package with Node and a launcher, for machines without Node.
set -eu

fail() {
  echo "$1" >&2
  exit 1
}

[ "$(uname)" = Linux ] || fail "The archive is for the system that makes it, so make it on Linux"
system=linux-$(node -p process.arch)
name=swarmtop-$(node -p "require('./package.json').version")-$system

work=$(mktemp -d)
trap 'rm -rf "$work" "$name.part"' EXIT
trap 'exit 1' HUP INT TERM
folder=$work/$name
mkdir -p "$folder/node"

# This machine's Node may need libraries that only its distribution has, so the same version comes from the registry.
npm pack . "node-$system@$(node -p process.versions.node)" \
  --pack-destination "$work" --prefer-offline --loglevel error >/dev/null
tar -xzf "$work"/swarmtop-*.tgz -C "$folder" --strip-components 1
tar -xzf "$work"/node-*.tgz -C "$folder/node" --strip-components 1 package/LICENSE
tar -xzf "$work"/node-*.tgz -C "$folder/node" --strip-components 2 package/bin/node
install source/build/launcher.sh "$folder/swarmtop"

# When root unpacks an archive, it keeps the owners and modes. All users must be able to run it, and none to change it.
tar -czf "$name.part" -C "$work" --owner 0 --group 0 --mode u+w,go-w,a+rX "$name"
mv "$name.part" "$name.tar.gz"
echo "$name.tar.gz"
