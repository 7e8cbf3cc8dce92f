# shellcheck shell=bash
# Splits the line before the cursor into words without their quotes, and evaluates nothing. Sets words, the open quote, and
# kept: the length of the last word's start that readline does not replace, since it also ends words at = and : and quotes.
_millrace_split() {
  local line=${COMP_LINE:0:COMP_POINT} word='' started='' escaped='' char i
  local replaced=$((${#line} - ${#1}))
  for ((i = 0; i < ${#line}; i++)); do
    if ((i == replaced)); then kept=${#word}; fi
    char=${line:i:1}
    if [[ $escaped ]]; then
      word+=$char escaped=''
    elif [[ $char == \\ && (! $quote || ($quote == \" && ${line:i+1:1} == [\"\\\$\`])) ]]; then
      escaped=1 started=1
    elif [[ $char == "$quote" ]]; then
      quote=''
    elif [[ ! $quote && $char == [\"\'] ]]; then
      quote=$char started=1
    elif [[ ! $quote && $char == [[:space:]] ]]; then
      if [[ $started ]]; then words+=("$word"); fi
      word='' started=''
    else
      word+=$char started=1
    fi
  done
  if [[ ! $1 ]]; then kept=${#word}; fi
  words+=("$word")
}

# Offers a word if it continues the current one. Between quotes, a word that would need an escape is left out.
_millrace_offer() {
  local reply=$lead$1
  [[ $1 && $reply == "$current"* && $1 != *[[:cntrl:]]* ]] || return 0
  reply=${reply:kept}
  case $quote in
    \') [[ $reply != *\'* ]] || return 0 ;;
    \") [[ $reply != *[\"\\\$\`!]* ]] || return 0 ;;
    *) if [[ $reply ]]; then printf -v reply %q "$reply"; fi ;;
  esac
  COMPREPLY+=("$reply")
}

_millrace_values() {
  local word choices
  case $1 in
    file) compopt -o default 2>/dev/null ;;
    folder) compopt -o dirnames 2>/dev/null ;;
    words:*)
      IFS=, read -ra choices <<<"${1#*:}"
      for word in "${choices[@]}"; do _millrace_offer "$word"; done
      ;;
    names:*)
      [[ ! $elsewhere ]] || return 0
      while IFS= read -r word; do _millrace_offer "$word"; done < <(_millrace_names "${1#*:}" "$url" "$login")
      ;;
  esac
}

# Prints the kind of an option's value; nothing for a flag.
_millrace_kind() {
  local option
  for option in "${options[@]}"; do
    if [[ $option == "$1="* ]]; then echo "${option#*=}"; fi
  done
}

_millrace() {
  local words=() quote='' kept=0 lead='' path='' help='' url='' login='' elsewhere='' option='' count=0 word
  local subcommands=() options=() operands=()
  COMPREPLY=()
  compopt +o default 2>/dev/null
  _millrace_split "$2"
  local last=$((${#words[@]} - 1))
  local current=${words[last]}
  _millrace_command ''
  for word in "${words[@]:1:last-1}"; do
    if [[ $option ]]; then word=$option=$word option=''; fi
    case $word in
      --url=*) url=${word#*=} ;;
      --schema-registry-url=*) if [[ $path == schemas* ]]; then url=${word#*=}; fi ;;
      --command-config=*) login=${word#*=} ;;
      --bootstrap-servers=*) elsewhere=1 ;;
      -*) if [[ $(_millrace_kind "$word") ]]; then option=$word; fi ;;
      *)
        if [[ $word == help && ! $path ]]; then
          help=1
        elif [[ " ${subcommands[*]-} " == *" $word "* ]]; then
          path+=${path:+ }$word
          _millrace_command "$path"
          continue
        else
          count=$((count + 1))
        fi
        ;;
    esac
    # A subcommand directly follows its command.
    if [[ $word != help ]]; then subcommands=(); fi
  done
  if [[ $option ]]; then
    _millrace_values "$(_millrace_kind "$option")"
  elif [[ $current == --*=* ]]; then
    lead=${current%%=*}=
    _millrace_values "$(_millrace_kind "${current%%=*}")"
  elif [[ $current == -* ]]; then
    for word in "${options[@]}"; do _millrace_offer "${word%%=*}"; done
  else
    for word in ${subcommands[@]+"${subcommands[@]}"}; do _millrace_offer "$word"; done
    if [[ ! $help ]]; then
      # The last operand stands for all further ones.
      last=$((${#operands[@]} - 1))
      _millrace_values "${operands[count < last ? count : last]}"
    fi
  fi
  return 0
}

# Bash 3 has no compopt, and offers files wherever nothing else fits.
complete -o default -F _millrace millrace
