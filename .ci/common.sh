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

# Whether the compiler that Maven will use is there and new enough.
have_jdk() {
  local major
  major=$("${JAVA_HOME:+$JAVA_HOME/bin/}javac" -version 2>&1 | sed -n 's/^javac \([0-9]*\).*/\1/p')
  [[ ${major:-0} -ge 17 ]]
}
