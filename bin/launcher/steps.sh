# shellcheck shell=bash
# Runs the slow steps of bin/millrace in the background, shows their progress on standard error, and ends them with it.

STEPS=() SHOWN=

# Starts a command in a process group of its own, so that its children can be ended too.
start_step() {
  set -m
  "$@" </dev/null &
  set +m
  STEPS+=($!)
}

steps_run() {
  local step
  for step in ${STEPS[@]+"${STEPS[@]}"}; do
    if kill -0 "$step" 2>/dev/null; then return 0; fi
  done
  return 1
}

# The files of a step that is cut short are removed, so it needs no orderly end.
kill_steps() {
  local step
  for step in ${STEPS[@]+"${STEPS[@]}"}; do
    { kill -KILL -- "-$step" && wait "$step"; } 2>/dev/null || true
  done
}

# Until end_steps, a signal kills the steps, calls the named function, and then ends the launcher.
begin_steps() {
  local signal
  STEPS=() SECONDS=0
  for signal in INT TERM HUP; do
    # shellcheck disable=SC2064 # with the present values
    trap "kill_steps; $1; end_steps; kill -$signal $$" $signal
  done
}

end_steps() {
  trap - INT TERM HUP
  if [ -n "$SHOWN" ]; then printf '\r\033[2K' >&2; fi
  SHOWN=
}

on_terminal() { [ -t 2 ] && [ "${TERM:-}" != dumb ]; }

# Shows a state and the time since begin_steps: in place on a terminal, and as a line elsewhere.
show_progress() {
  local line
  printf -v line 'millrace: %d:%02d %s' $((SECONDS / 60)) $((SECONDS % 60)) "$1"
  if on_terminal; then
    printf '\r\033[2K\033[?7l%s\033[?7h' "$line" >&2 # A line that wraps could not be rewritten.
    SHOWN=true
  else
    echo "$line" >&2
  fi
}
