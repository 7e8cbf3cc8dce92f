_millrace_server_names() {
  local -a names expl
  (( ${+opt_args[--bootstrap-servers]} )) && return 1
  local option=--url
  [[ $1 == subjects ]] && option=--schema-registry-url
  # opt_args has the value as typed, with a backslash before each colon.
  local url=${(Q)${opt_args[$option]//\\:/:}} login=${(Q)${opt_args[--command-config]//\\:/:}}
  names=(${(f)"$(_millrace_names $1 "$url" "$login")"})
  names=(${names:#*[[:cntrl:]]*})
  _wanted $1 expl $1 compadd -a names
}

_millrace() {
  local name='' help='' result=1
  local -a subcommands specs
  _millrace_command ''
  while (( CURRENT > 2 )); do
    if [[ $words[2] == help && -z $name ]]; then
      help=1
    elif (( ${${(@)subcommands%%:*}[(Ie)$words[2]]} )); then
      name+=${name:+ }$words[2]
      _millrace_command $name
    else
      break
    fi
    shift words
    (( CURRENT-- ))
  done
  if (( CURRENT == 2 && $#subcommands )) && [[ $PREFIX != -* ]]; then
    _describe -t commands command subcommands && result=0
  fi
  if [[ -z $help ]]; then
    _arguments -S : $specs && result=0
  fi
  return result
}

if [[ $funcstack[1] == _millrace ]]; then
  _millrace "$@" # Loaded from a folder of $fpath.
else
  compdef _millrace millrace
fi
