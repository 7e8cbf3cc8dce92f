# shellcheck shell=bash
# Makes archives of loaded classes for bin/millrace, each from a short use of the program on ports of its own.

# shellcheck source=/dev/null
. "$HOME_DIR/bin/launcher/steps.sh"

TRAINING_SECONDS_MAX=300
# A busy machine can make a training fail, so a failure is not for good.
RETRY_MINUTES=15
UNUSED_DAYS_MAX=30

# Writes the archive of one kind, and the output of its training, to a folder in $SCRATCH.
train() {
  local folder=$SCRATCH/$1 arguments=()
  case $1 in
    broker) arguments=(--roles "broker,controller") ;;
    run) arguments=(--pipeline) ;;
  esac
  compiler_options "$1"
  # A training is too short for C2. A run's archive names the methods that C1 has compiled, and has no profiles: with them,
  # C2 would compile in each run what was hot in the training.
  OPTIONS+=(-XX:TieredStopAtLevel=2)
  # Java 25 may crash while it writes the archive if classes have been unloaded before.
  OPTIONS+=(-Xnoclassgc)
  exec "$JAVA" "${OPTIONS[@]}" "-XX:ErrorFile=$folder/crash" -XX:-CreateCoredumpOnCrash "-XX:AOTCacheOutput=$folder/archive" \
    dev.millrace.server.Main warm-up ${arguments[@]+"${arguments[@]}"} "$folder/data" >"$folder/output" 2>&1
}

discard_archives() { rm -rf "$SCRATCH"; }

# Each update of Java or of the package, and each move, leaves archives behind. Another package may share the cache.
remove_unused() {
  local name=${ARCHIVES##*/}
  find "$CACHE/" -maxdepth 1 -name "${name%.*}[.-]*" ! -name "$name-*" -delete 2>/dev/null || true # Those of this package's earlier jars.
  find "$CACHE/" -maxdepth 1 \( -name '[0-9][0-9]-[0-9]*-*.aot' -o -name '[0-9][0-9]-[0-9]*-*.jsa' \) ! -name "$name-*" \
    -atime "+$UNUSED_DAYS_MAX" -delete 2>/dev/null || true
}

# Makes the archives of the named kinds, all at the same time. A failed training leaves its output in place of the archive.
make_archives() {
  local kind step=0 failed=''
  SCRATCH=$(mktemp -d "$CACHE/making.XXXXXX" 2>/dev/null) || return 0
  local state="making class archives for quick starts, once ($*)"
  remove_unused
  begin_steps discard_archives
  touch -r "$NEWEST_JAR" "$SCRATCH/jars" # They may be replaced meanwhile.
  for kind in "$@"; do
    mkdir "$SCRATCH/$kind"
    start_step train "$kind"
  done
  show_progress "$state"
  while steps_run; do
    if [[ $SECONDS -ge $TRAINING_SECONDS_MAX || ! -d $SCRATCH ]]; then kill_steps; fi
    if on_terminal; then show_progress "$state"; fi
    sleep 0.2
  done
  for kind in "$@"; do
    if wait "${STEPS[step++]}" 2>/dev/null && [ -s "$SCRATCH/$kind/archive" ]; then
      # It gets its name in one step: no other command sees a part of it.
      touch -m -r "$SCRATCH/jars" "$SCRATCH/$kind/archive"
      mv -f "$SCRATCH/$kind/archive" "$ARCHIVES-$kind.aot"
      rm -f "$ARCHIVES-$kind.failed"
    elif mv -f "$SCRATCH/$kind/output" "$ARCHIVES-$kind.failed" 2>/dev/null; then
      failed=$ARCHIVES-$kind.failed
      touch "$failed"
    fi
  done
  discard_archives
  end_steps
  if [ -n "$failed" ]; then echo "millrace: a class archive could not be made, so starts are slower: see $failed" >&2; fi
}

# Fails when the cache can't be written.
open_cache() { mkdir -p "$CACHE" 2>/dev/null && { : >>"$CACHE/lock"; } 2>/dev/null; }

# Becomes the cache's only maker, with its lock open as file 9, and removes the files of killed ones. Fails while another one works.
# Without flock, a maker counts as killed only after the time of a training.
take_turn() {
  if command -v flock >/dev/null; then
    flock -n 9 || return 1
  elif [ -n "$(find "$CACHE" -maxdepth 1 -name 'making.*' -mmin "-$((TRAINING_SECONDS_MAX / 60 + 1))")" ]; then
    return 1
  fi
  rm -rf "$CACHE"/making.*
}

is_due() {
  ! is_current "$ARCHIVES-$1.aot" && [ -z "$(find "$ARCHIVES-$1.failed" -mmin "-$RETRY_MINUTES" 2>/dev/null)" ]
}

# Makes all missing archives, also after a failure, and returns when they are there.
make_all() {
  local kind missing=()
  open_cache || return 0
  {
    if ! take_turn; then
      echo "millrace: waiting for the class archive that another command has started to make" >&2
      SECONDS=0
      until take_turn || [ $SECONDS -gt $TRAINING_SECONDS_MAX ]; do sleep 0.2; done
    fi
    for kind in server run broker; do
      is_current "$ARCHIVES-$kind.aot" || missing+=("$kind")
    done
    [ ${#missing[@]} -eq 0 ] || make_archives "${missing[@]}"
  } 9>>"$CACHE/lock"
}

# The work of the process that make_later starts, which has its turn already.
make_in_background() {
  # When memory runs out, Linux ends the training and not the command.
  { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null || true
  make_archives "$1"
}

# Prints a path that does not depend on the working folder.
absolute() { if [[ -z $1 || $1 = /* ]]; then echo "$1"; else echo "$PWD/$1"; fi; }

# Starts a maker for one kind, and does not wait for it. It outlives the command and the terminal, and has none of their files open.
# The pipeline that trains a run's archive fails without the bundled plugins: a run then gets the server's.
make_later() {
  local kind=$1 file
  # A container ends with its first process, and its memory is sized for that one.
  [ $$ -ne 1 ] || return 0
  is_due "$kind" || kind=server
  if ! is_due "$kind" || ! open_cache; then return 0; fi
  (
    MILLRACE_CACHE=$(absolute "$CACHE") MILLRACE_PLUGINS=$(absolute "${MILLRACE_PLUGINS:-}")
    export MILLRACE_CACHE MILLRACE_PLUGINS MILLRACE_JAVA_HOME=$JDK
    for file in /dev/fd/*; do
      file=${file##*/}
      if [[ $file =~ ^[0-9]+$ && $file -gt 2 ]]; then eval "exec $file>&-"; fi
    done
    exec 9>>"$MILLRACE_CACHE/lock"
    if ! take_turn || ! is_due "$kind"; then exit; fi
    cd / || exit
    trap '' HUP
    # A process group of its own, away from Ctrl-C. In a session of its own, Linux would ignore its priority.
    set -m
    nice "$BASH" "$HOME_DIR/bin/millrace" --make-archive "$kind" &
  ) </dev/null >/dev/null 2>&1 || true
}
