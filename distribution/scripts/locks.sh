# shellcheck shell=sh
# Sourced by the launcher: the lock that builds, archives and training share, and whether a cluster is running.

# Sets started to when process $1 began, in the system's own terms, or to nothing if it has ended. Unlike kill -0 this
# sees other users' processes too, and a number that has passed on to another process does not pass for the first.
read_start() {
  started=
  if [ ! -r /proc/self/stat ]; then
    started=$(LC_ALL=C TZ=UTC0 ps -o lstart= -p "$1" 2>/dev/null) || started=
  elif read -r stat 2>/dev/null <"/proc/$1/stat"; then
    # The command's name, in brackets, may hold anything; the state comes after it, the start 19 fields later.
    # shellcheck disable=SC2086
    set -- ${stat##*)}
    [ "$1" = Z ] || started=${20}
  fi
}

# True while a process of the current cluster lives: its jars must not change under it.
cluster_is_running() {
  [ -r "$state/current" ] || return 1
  directory=
  read -r directory <"$state/current" || true
  [ -r "$directory/cluster.json" ] || return 1
  # shellcheck disable=SC2013
  for process in $(grep -o '"processId" *: *[0-9]*' "$directory/cluster.json" | grep -o '[0-9]*$'); do
    read_start "$process"
    if [ -n "$started" ]; then
      return 0
    fi
  done
  return 1
}

# True if folder $1 is there, or can be made, and may be written to.
is_writable() {
  { [ -d "$1" ] || mkdir -p "$1" 2>/dev/null; } && [ -w "$1" ]
}

# Takes lock $1 to do $2; false if no lock can be made there. A lock is a link, which one process only can make, on any
# system (macOS has no flock). It names its holder's number and start, and what that does: the lock of a process that
# was killed is free, also when its number has passed on to another.
take_lock() {
  missed=0
  until ln -s "$$/$own_start/$2" "$1" 2>/dev/null; do
    if ! holder=$(readlink "$1"); then
      # Given back just now; if that seems so again and again, it cannot be made.
      missed=$((missed + 1))
      [ $missed -lt 5 ] || return 1
      continue
    fi
    read_start "${holder%%/*}"
    if [ -n "$started" ] && [ "${holder%/*}" = "${holder%%/*}/$started" ]; then
      if [ "$holder" != "${told:-}" ]; then
        say "waiting for process ${holder%%/*}, which is ${holder##*/} in ${cache%/.rialto}"
        told=$holder
      fi
      sleep 1
    else
      # One at a time may free it, and only if nobody has done so and taken it since we looked.
      set -- "$1" "$2" "$holder"
      take_lock "$1.free" freeing || return 1
      [ "$(readlink "$1")" != "$3" ] || rm -f "$1"
      rm -f "$1.free"
    fi
  done
}

# One build at a time, or what else writes here; $1 says what. False if nothing can be written.
lock_build() {
  is_writable "$cache" || return 1
  read_start $$
  own_start=$started
  take_lock "$cache/build.lock" "$1" || return 1
  trap 'rm -f "$cache/build.lock" "$cache/building"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
}

unlock_build() {
  rm -f "$cache/build.lock"
  trap - EXIT INT TERM
}
