# shellcheck shell=bash
# Builds a checkout for bin/millrace.

# shellcheck source=/dev/null
. "$HOME_DIR/bin/launcher/steps.sh"

run_maven() {
  cd "$HOME_DIR" && exec mvn -B -Dquick -Dmaven.test.skip=true -Dassembly.skipAssembly=true package >"$BUILD_LOG" 2>&1
}

# Shows the module and the downloads, as Maven's log names them, until Maven has ended.
follow_build() {
  local line part='' module="reading the modules" downloads=0 state shown='' shown_at=0 running=true
  local building='^\[INFO\] Building (.+) [^ ]+ +\[([0-9]+)/([0-9]+)\]$'
  while [ -n "$running" ]; do
    if steps_run; then sleep 0.2; else running=; fi
    while IFS= read -r line || { part+=$line && false; }; do
      line=$part$line part=
      if [[ $line =~ $building ]]; then module="module ${BASH_REMATCH[2]} of ${BASH_REMATCH[3]}, ${BASH_REMATCH[1]}"; fi
      if [[ $line == *"Downloaded from "* ]]; then downloads=$((downloads + 1)); fi
    done
    state=$module
    if [ $downloads -gt 0 ]; then state+=" (downloads: $downloads)"; fi
    if on_terminal || [ "$module" != "$shown" ] || [ $SECONDS -ge $((shown_at + 15)) ]; then
      show_progress "$state"
      shown=$module shown_at=$SECONDS
    fi
  done <"$BUILD_LOG"
}

# Maven would take a half written file for a new one.
discard_build() {
  find "$HOME_DIR"/*/target "$HOME_DIR"/*/*/target -type f \( -name '*.jar' -o -path '*/target/classes/*' \) \
    -newer "$BUILT.new" -delete 2>/dev/null || true
  rm -rf "$LIB" "$BUILT.new" "$BUILD_LOG"
}

run_build() {
  echo "millrace: building what has changed (the first time takes a few minutes)" >&2
  BUILD_LOG=$(mktemp)
  rm -rf "$HOME_DIR/server/target/cache" 2>/dev/null || true # A maker may write there. It ends when its files are gone.
  rm -rf "$LIB" "$SQL_LIB" "$BUILT"
  touch "$BUILT.new" # before the build, so that an edit during the build is built next time
  begin_steps discard_build
  start_step run_maven
  follow_build
  local status=0
  wait "${STEPS[0]}" || status=$?
  end_steps
  if [ $status -ne 0 ]; then
    # Without Maven's summary of the modules, which would push the cause out of sight.
    { grep -v '^\[INFO\]' "$BUILD_LOG" || cat "$BUILD_LOG"; } | tail -n 40 >&2
    die "the build failed; all of its output is in $BUILD_LOG"
  fi
  rm -f "$BUILD_LOG"
  mv "$BUILT.new" "$BUILT"
  echo "millrace: built in $SECONDS s" >&2
}

# Commands that start at the same time build once, where the system has flock.
build() {
  command -v mvn >/dev/null || die "Maven 3.10 or later is needed for the first build: install it"
  mkdir -p "${BUILT%/*}"
  {
    if command -v flock >/dev/null && ! flock -n 9; then
      echo "millrace: waiting for the build that another command has started" >&2
      flock 9
    fi
    up_to_date || run_build
  } 9>"$BUILT.lock"
}
