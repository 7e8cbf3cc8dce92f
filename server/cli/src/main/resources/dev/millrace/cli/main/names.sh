# shellcheck shell=bash
# Prints the server's names of kind $1, one a line. $2 is the value of --url, if any. Prints nothing after a second without an answer.
_millrace_names() {
  local url=${2:-${MILLRACE_URL:-http://127.0.0.1:8083}}
  case $url in *[\"\\[:space:]]*) return 0 ;; esac
  # The URL may have a password, which other users could read in curl's arguments.
  printf 'url = "%s/console/api/names/%s"\n' "${url%/}" "$1" |
    command curl -q --silent --fail --globoff --noproxy '*' --proto '=http,https' --max-time 1 --config - 2>/dev/null
}
