# shellcheck shell=sh
# Sourced by the launcher: builds a checkout with Maven. An installed package does not have this file.

# Sets stale to why the programs must be built, or to nothing. One find: the sources are compared with the last build,
# whether Maven or the launcher made it.
check_build() {
  stale="first use"
  [ -f $programs/build ] || return 0
  built=.rialto/built
  [ -f $built ] || built=LICENSE
  newer=$(find pom.xml ./*/pom.xml ./*/*/pom.xml ./*/src/main ./*/*/src/main -newer $built -newer $programs/build \
    -print 2>/dev/null) || true
  stale=${newer:+sources are newer than the build}
}

# Locks for a build, or ends because of what cannot be written to; $1 says why there is one.
lock_to_build() {
  for place in .rialto .rialto/build.log */target */*/target; do
    if [ -e "$place" ] && [ ! -w "$place" ]; then
      refuse_build "$1" "$root/$place"
    fi
  done
  lock_build building || refuse_build "$1" "$root/.rialto"
}

refuse_build() {
  say "$1, but you cannot write to $2." \
    "Ask a user who can to run the same subcommand once, or use a copy of your own: cp -R $root DIRECTORY"
  exit $exit_build_failed
}

# Copies what Maven says from standard input to standard output, and says on standard error what it does: on a terminal
# in one line that changes, elsewhere in a line a module.
show_progress() {
  width=0
  if [ -t 2 ] && [ "${TERM:-dumb}" != dumb ]; then
    width=$(stty size <&2 2>/dev/null) || width=
    width=${width#* }
    # A terminal that does not know its width says 0.
    [ "${width:-0}" -gt 0 ] || width=80
  fi
  module="starting Maven"
  step=
  show_step
  while IFS= read -r line; do
    printf '%s\n' "$line"
    case $line in
      '[INFO] Building '*' ['*/*']')
        line=${line#'[INFO] Building '}
        count=${line##*[}
        count=${count%]}
        module="building ${line%% *} (${count%/*} of ${count#*/})"
        step=
        [ "$width" -gt 0 ] || say "$module"
        ;;
      '[INFO] --- '*:*:*' @ '*)
        line=${line#'[INFO] --- '}
        line=${line%% *}
        step=": ${line%%:*}:${line##*:}"
        ;;
      *'Downloading from '*/*) step=": downloading ${line##*/}" ;;
      *) continue ;;
    esac
    show_step
  done
  [ "$width" -eq 0 ] || printf '\r\033[K' >&2
}

# Not as wide as the terminal: a line that wraps cannot be replaced.
show_step() {
  [ "$width" -eq 0 ] || printf '\r\033[K%.*s' $((width - 1)) "rialto: $module$step" >&2
}

# Runs Maven with arguments $2 and after; file $1 then tells when that began. Ends with Maven's errors if it fails.
run_maven() {
  mark=$1
  shift
  : >.rialto/building
  # A pipe passes no status on: a word beside it does.
  succeeded=$({
    { JAVA_HOME=$java_home ./mvnw -B "$@" 2>&1 </dev/null 3>&- && echo yes >&3; } | show_progress >.rialto/build.log
  } 3>&1)
  if [ -z "$succeeded" ]; then
    grep -m 8 '^\[ERROR\]' .rialto/build.log >&2 || tail -n 8 .rialto/build.log >&2
    say "the build failed; all of its output is in $root/.rialto/build.log"
    exit $exit_build_failed
  fi
  mv .rialto/building "$mark"
}

build() {
  lock_to_build "$stale: to be built"
  check_build
  if [ -n "$stale" ]; then
    if [ ! -x "$java_home/bin/javac" ]; then
      say "$stale: to be built, but $java_home has no bin/javac. Building needs a JDK, not only a Java runtime."
      exit $exit_no_java
    fi
    say "$stale: building, which takes a few minutes the first time (log: .rialto/build.log)"
    run_maven .rialto/built -Dmaven.test.skip=true -DskipPackages -pl distribution -am package
  fi
  unlock_build
}

# Builds what is missing or out of date, but never under a running cluster.
build_if_needed() {
  check_build
  [ -n "$stale" ] || return 0
  if [ "$stale" != "first use" ] && cluster_is_running; then
    say "sources are newer than the build, but a cluster of it is running: not built again" \
      "(./rialto cluster down, then any subcommand, builds)"
  else
    build
  fi
}

# The simulation lives with the tests, which the build above leaves out. Sets newer to why it must be built, or to
# nothing.
check_simulation() {
  newer="first use"
  if [ -f .rialto/simulation-built ]; then
    newer=$(find pom.xml proto/src/main common/*/src/main client/sdk/src/main raft-node/*/pom.xml raft-node/*/src \
      -newer .rialto/simulation-built -print 2>/dev/null) || true
  fi
}

build_simulation() {
  check_simulation
  [ -n "$newer" ] || return 0
  lock_to_build "the simulation is to be built"
  check_simulation
  if [ -n "$newer" ]; then
    say "building the simulation (log: .rialto/build.log)"
    run_maven .rialto/simulation-built -pl raft-node/main -am test-compile
  fi
  unlock_build
}
