# shellcheck shell=bash
# Sourced by .ci/run and .ci/install, which set $parts.

as_root=()
if [[ $(id -u) -ne 0 ]]; then
  as_root=(sudo -n)
fi

# runs PART...: whether this run has any of them.
runs() {
  local part
  for part; do
    [[ " $parts " != *" $part "* ]] || return 0
  done
  return 1
}

# require NAME MAJOR COMMAND...: exits unless the command prints a version of at least MAJOR.
require() {
  local major
  major=$("${@:3}" 2>/dev/null | sed -nE '1s/^[a-z ]*([0-9]+).*/\1/p') || true
  if ((${major:-0} < $2)); then
    echo "ci: $1 $2 or newer is a prerequisite, and '${*:3}' reports ${major:-none}." >&2
    exit 2
  fi
}
