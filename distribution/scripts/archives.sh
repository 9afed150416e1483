# shellcheck shell=sh
# Sourced by the launcher: makes the class data archives.

# A class data archive per program, build and JDK: classes come parsed and checked, which about halves a start
# (docs/operating/nodes.md). Made once, by running the programs for a moment; a JVM that cannot use its archive
# starts without.

name_archives() {
  # The JDK's path and version as one word; where several installations share a user's cache, theirs too.
  IFS=/
  set -f
  # shellcheck disable=SC2086
  set -- ${installed:+$root} $java_home
  IFS=_
  RIALTO_ARCHIVES="$cache/archives/$*-$best_version"
  set +f
  unset IFS
  export RIALTO_ARCHIVES
}

# True if the archives were made (or tried) after the newest jar and still have the sizes noted then: a JVM survives any
# damage that its own check finds, but JDK 17 not a file cut short.
archives_are_current() {
  made=$RIALTO_ARCHIVES/made
  [ -f "$made" ] || return 1
  kept_sizes "$RIALTO_ARCHIVES" jsa | cmp -s - "$made" || return 1
  [ -z "$installed" ] || return 0
  # The flags are part of an archive.
  for file in rialto $common_flags "$files/jvm/by-version.sh" "$programs"/*.jar "$programs"/lib/*.jar; do
    # Every sh in use has -nt.
    # shellcheck disable=SC3013
    if [ "$file" -nt "$made" ]; then
      return 1
    fi
  done
}

# Of the files in directory $1 that end in $2, and the name of the build: installed files may be older than the archives
# of the build that they replaced.
kept_sizes() {
  (cd "$1" && wc -c ./*."$2" 2>/dev/null) || true
  cat $programs/build
}

# Runs program $1 (arguments after) in the background such that it leaves its archive when it ends.
record() {
  program=$1
  shift
  : >"$work/$program.out"
  # shellcheck disable=SC2086
  "$java_home/bin/java" "@$root/$common_flags" $jvm_flags -XX:TieredStopAtLevel=1 "-XX:ArchiveClassesAtExit=$work/$program.jsa" \
    -jar "$root/$programs/$program.jar" "$@" >"$work/$program.out" 2>"$work/$program.err" </dev/null &
}

# Waits up to a minute or so until program $1, process $2, has said on standard output that it serves.
await_serving() {
  rounds=0
  until grep -qE ' serving on |^http' "$work/$1.out"; do
    rounds=$((rounds + 1))
    if [ $rounds -gt 300 ] || ! kill -0 "$2" 2>/dev/null; then
      return 1
    fi
    sleep 0.2
  done
}

# A node of its own, without a price source, is given two commands: that runs what all later starts need.
run_programs_for_a_moment() {
  # Above the ports that local clusters lease, and below the ephemeral ones.
  port=$((32000 + $$ % 380 * 2))
  record quote-proxy quote-proxy --listen 127.0.0.1:0 --data "$work/proxy"
  proxy=$!
  record raft-node --id n1 --data "$work/node" --bootstrap --members "n1=127.0.0.1:$port/127.0.0.1:$((port + 1))"
  node=$!
  console=
  if await_serving raft-node $node; then
    printf '{"clusterId":"rialto","dataDirectory":"","nodes":[{"id":"n1","endpoint":"127.0.0.1:%s"}]}' $((port + 1)) \
      >"$work/cluster.json"
    record console console --cluster "$work" --port 0 --machine-keys "$work/machine-keys"
    console=$!
    record rialto add trainee 1 --cluster "$work" --json
    wait $! || true
    await_serving console $console || true
  fi
  await_serving quote-proxy $proxy || true
  for process in $proxy $node $console; do
    kill "$process" 2>/dev/null || true
  done
  wait
}

# Without archives all works as well: who may not write here goes without.
make_archives() {
  if ! { is_writable "$cache" && is_writable "$cache/archives" && is_writable "$RIALTO_ARCHIVES"; } ||
    ! lock_build "preparing quick starts"; then
    RIALTO_ARCHIVES=
    return
  fi
  if ! archives_are_current; then
    say "preparing quick starts, once for this build: some seconds"
    rm -rf "$RIALTO_ARCHIVES"
    mkdir -p "$RIALTO_ARCHIVES"
    work=$(mktemp -d "$RIALTO_ARCHIVES/work.XXXXXX")
    run_programs_for_a_moment
    kept_sizes "$work" jsa >"$work/made"
    for archive in "$work"/*.jsa; do
      [ ! -f "$archive" ] || mv "$archive" "$RIALTO_ARCHIVES/"
    done
    mv "$work/made" "$RIALTO_ARCHIVES/made"
    rm -rf "$work"
  fi
  unlock_build
}
