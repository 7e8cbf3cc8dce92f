# shellcheck shell=bash
# Makes archives of loaded classes for bin/millrace, each from a short use of the program on ports of its own.

# shellcheck source=/dev/null
. "$HOME_DIR/bin/launcher/steps.sh"

TRAINING_SECONDS_MAX=300

# Writes the archive of one kind, and the output of its training, to a folder in $SCRATCH.
train() {
  local folder=$SCRATCH/$1 arguments=()
  local make=-XX:ArchiveClassesAtExit=$folder/archive
  if [ "$MAJOR" -ge 25 ]; then make=-XX:AOTCacheOutput=$folder/archive; fi
  case $1 in
    broker) arguments=(--roles "broker,controller") ;;
    run) arguments=(--pipeline) ;;
  esac
  compiler_options "$1"
  # A run's archive names the methods that the training has compiled. It has no profiles: with them, C2 would compile in
  # each run what was hot in the training.
  if [ "$1" = run ]; then
    OPTIONS+=(-XX:TieredStopAtLevel=2 -XX:Tier3InvocationThreshold=200 -XX:Tier3MinInvocationThreshold=100
              -XX:Tier3CompileThreshold=2000)
  fi
  exec "$JAVA" "${OPTIONS[@]}" "-XX:ErrorFile=$folder/crash" -XX:-CreateCoredumpOnCrash "$make" \
    dev.millrace.server.Main warm-up ${arguments[@]+"${arguments[@]}"} "$folder/data" >"$folder/output" 2>&1
}

# Gives a file the time of the jars, and then its name in one step: no other command sees a part of it.
publish() {
  touch -r "$NEWEST_JAR" "$1"
  mv -f "$1" "$2"
}

discard_archives() { rm -rf "$SCRATCH"; }

# Makes the archives of the named kinds, all at the same time. A failed training leaves its output in
# place of the archive, and is not repeated for this build.
make_archives() {
  local kind step=0 failed=''
  mkdir -p "$CACHE" 2>/dev/null || return 0
  SCRATCH=$(mktemp -d "$CACHE/training.XXXXXX" 2>/dev/null) || return 0
  local state="making class archives for quick starts, once ($*)"
  begin_steps discard_archives
  for kind in "$@"; do
    mkdir "$SCRATCH/$kind"
    start_step train "$kind"
  done
  show_progress "$state"
  while steps_run; do
    if [ $SECONDS -ge $TRAINING_SECONDS_MAX ]; then kill_steps; fi
    if on_terminal; then show_progress "$state"; fi
    sleep 0.2
  done
  for kind in "$@"; do
    if wait "${STEPS[step++]}" 2>/dev/null && [ -s "$SCRATCH/$kind/archive" ]; then
      publish "$SCRATCH/$kind/archive" "$ARCHIVES-$kind.$SUFFIX"
    else
      publish "$SCRATCH/$kind/output" "$ARCHIVES-$kind.failed"
      failed=$ARCHIVES-$kind.failed
    fi
  done
  discard_archives
  end_steps
  if [ -n "$failed" ]; then echo "millrace: a class archive could not be made, so starts are slower: see $failed" >&2; fi
}
