#!/bin/sh
# `npm run archive`: the files of the npm package with the clone's Node and a launcher, for machines without Node.
set -eu

fail() {
  echo "$1" >&2
  exit 1
}

node=node_modules/node/bin/node
[ "$(uname)" = Linux ] || fail "The archive contains the Node of this clone, so make it on Linux"
system=linux-$($node -p process.arch 2>/dev/null) || fail "Can't run $node: run npm install, on a Linux with glibc"
name=swarmtop-$($node -p "require('./package.json').version")-$system

work=$(mktemp -d)
trap 'rm -rf "$work" "$name.part"' EXIT
trap 'exit 1' HUP INT TERM
folder=$work/$name
mkdir -p "$folder/node"

# A second `npm install` deletes the package that has Node's licence. It is usually in npm's cache.
npm pack . "node-$system@$($node -p process.versions.node)" \
  --pack-destination "$work" --prefer-offline --loglevel error >/dev/null
tar -xzf "$work"/swarmtop-*.tgz -C "$folder" --strip-components 1
tar -xzf "$work"/node-*.tgz -C "$folder/node" --strip-components 1 package/LICENSE
install $node "$folder/node/node"
install source/build/launcher.sh "$folder/swarmtop"

# When root unpacks an archive, it keeps the owners and modes. All users must be able to run it, and none to change it.
tar -czf "$name.part" -C "$work" --owner 0 --group 0 --mode u+w,go-w,a+rX "$name"
mv "$name.part" "$name.tar.gz"
echo "$name.tar.gz"
