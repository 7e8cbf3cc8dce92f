# shellcheck shell=bash
# Prints the server's names of kind $1, one a line. $2 and $3 are the values of --url and --command-config, if any. Prints nothing
# without a quick answer.
_millrace_names() {
  local login=${3:-${MILLRACE_COMMAND_CONFIG:-}}
  if [[ $login ]]; then
    # Only the program can read the file's trust store and login.
    case $login in \~/*) login=$HOME${login#\~} ;; esac
    case $2 in *@*) return 0 ;; esac # Other users could read that password in the arguments.
    command millrace completion "--names=$1" "--command-config=$login" ${2:+"--url=$2"} 2>/dev/null
    return 0
  fi
  local url=${2:-${MILLRACE_URL:-http://127.0.0.1:8083}}
  case $url in *[\"\\[:space:]]*) return 0 ;; esac
  # The URL may have a password, which other users could read in curl's arguments.
  printf 'url = "%s/console/api/names/%s"\n' "${url%/}" "$1" |
    command curl -q --silent --fail --globoff --noproxy '*' --proto '=http,https' --max-time 1 --config - 2>/dev/null
}
