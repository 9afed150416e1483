#!/bin/sh
# Kills a node, takes its disk away and starts it on an empty one: the others bring it up.
# Usage: ./rialto cluster up && chaos/scripts/disk-replaced.sh n2
set -eu
rialto=$(dirname "$0")/../../rialto
node=$1

# The folder of a node's data lies beside its log.
log=$("$rialto" cluster status --json | grep -o "\"log\":\"[^\"]*/$node.log\"" | cut -d '"' -f 4)
data=${log%.log}
if ! grep -qsxF "node=$node" "$data/identity.properties"; then
  echo "found no data of $node beside its log: name its exact id, in a cluster without its own --data" >&2
  exit 1
fi

"$rialto" cluster kill "$node"
lost=$(mktemp -d "$data.lost.XXXXXX")
mv "$data" "$lost"
"$rialto" cluster restart --bootstrap "$node"
# The node takes part before it has applied a long log, and hashes can be compared only then.
tries=60
until "$rialto" cluster status >/dev/null || [ $((tries -= 1)) -eq 0 ]; do sleep 1; done
"$rialto" cluster status
rm -r "$lost"
