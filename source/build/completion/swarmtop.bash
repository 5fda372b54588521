# Completion of swarmtop's commands, options and files in bash.
# bash-completion loads this file at the first Tab if it is written here:
#   swarmtop completion bash > ~/.local/share/bash-completion/completions/swarmtop

_swarmtop() {
  # Bash itself suggests files after > and <.
  if [[ $3 == [\<\>]* || ${COMP_WORDS[COMP_CWORD]} == [\<\>]* ]]; then
    compopt -o default 2>/dev/null
    return
  fi

  # Bash also divides words at = and :. Here they are joined again, and the last one ends at the cursor.
  local rest=${COMP_LINE:0:COMP_POINT} words=() word i last=-1
  for ((i = 0; i <= COMP_CWORD; i++)); do
    word=${COMP_WORDS[i]}
    if [[ $last -lt 0 || $rest == [[:space:]]* ]]; then
      rest=${rest#"${rest%%[![:space:]]*}"}
      last=$((last + 1))
    fi
    [[ $i -eq $COMP_CWORD ]] && word=$rest
    words[last]+=$word
    rest=${rest#"$word"}
  done

  # The command, its operands, and the option whose value comes next.
  local command='' operands=0 flag='' directory=''
  for ((i = 1; i < last; i++)); do
    word=${words[i]}
    if [[ $word == [\<\>]* || $word == [0-9][\<\>]* ]]; then
      # In "> file", the file is the next word.
      [[ $word == *[\<\>] ]] && i=$((i + 1))
      continue
    fi
    if [[ -n $flag && $word != -* && ! ($flag == --simulate && " @COMMANDS@ " == *" $word "*) ]]; then
      [[ $flag == --listen ]] && directory=$word
      flag=''
      continue
    fi
    flag=''
    case $word in
      --listen=*) directory=${word#*=} ;;
      @VALUE_FLAGS@) flag=$word ;;
      -*) ;;
      *) if [[ -z $command ]]; then command=$word; else operands=$((operands + 1)); fi ;;
    esac
  done

  local current=${words[last]} value=${words[last]} prefix=''
  if [[ $current == --*=* ]]; then
    flag=${current%%=*} value=${current#*=} prefix=${current%%=*}=
  elif [[ $current == -[@VALUE_LETTERS@]* ]]; then
    flag=${current:0:2} value=${current:2} prefix=${current:0:2}
  elif [[ $current == -* ]]; then
    flag=''
  fi

  COMPREPLY=()
  if [[ -n $flag ]]; then
    case $flag in
      @FLAG_VALUES@
    esac
  elif [[ $current == -* ]]; then
    case $command in
      @COMMAND_FLAGS@
    esac
  elif [[ -z $command ]]; then
    _swarmtop_commands
  else
    case $command:$operands in
      @OPERANDS@
    esac
    # These commands fail without --listen.
    if [[ -z $current$directory && ${#COMPREPLY[@]} -eq 0 && ($command == machine || $command == simulate) ]]; then
      _swarmtop_words --listen
    fi
  fi

  # Bash replaces only the part after the last = or :.
  local kept=${current%"$2"}
  kept=${kept//[\"\']/}
  [[ ${#COMPREPLY[@]} -gt 0 ]] && COMPREPLY=("${COMPREPLY[@]#"$kept"}")
}

_swarmtop_words() {
  local word
  for word; do
    [[ $word == "$value"* ]] && COMPREPLY+=("$prefix$word")
  done
}

# Folders, and files with these endings.
_swarmtop_files() {
  local ending path
  compopt -o filenames 2>/dev/null
  while IFS= read -r path; do
    [[ -n $path ]] && COMPREPLY+=("$prefix$path")
  done <<<"$(
    compgen -d -- "$value"
    for ending; do compgen -f -X "!*$ending" -- "$value"; done
  )"
}

_swarmtop_commands() {
  _swarmtop_words @COMMANDS@
}

_swarmtop_topics() {
  _swarmtop_words dashboard @COMMANDS@
}

_swarmtop_actions() {
  _swarmtop_words @ACTIONS@
}

_swarmtop_scenarios() {
  _swarmtop_words @SCENARIOS@
  @SCENARIO_FILES@
}

_swarmtop_contexts() {
  local name
  while IFS= read -r name; do
    [[ -n $name ]] && _swarmtop_words "$name"
  done <<<"$(command swarmtop completion contexts 2>/dev/null)"
}

# The control socket of a simulation is no engine.
_swarmtop_engines() {
  if [[ $value != unix://* ]]; then
    compopt -o nospace 2>/dev/null
    _swarmtop_words @SCHEMES@
    return
  fi
  local path
  compopt -o filenames 2>/dev/null
  while IFS= read -r path; do
    [[ -d $path || -S $path && ${path##*/} != control.sock ]] && COMPREPLY+=("${prefix}unix://$path")
  done <<<"$(compgen -f -- "${value#unix://}")"
}

# The machines in the folder of --listen, or else of the simulations here and one folder below.
_swarmtop_machines() {
  [[ " ${words[*]} " == *' list '* ]] && return
  local folder socket name folders=${directory//[\\\"\']/}
  [[ $folders == '~'/* ]] && folders=$HOME${folders#'~'}
  [[ -z $folders ]] && folders=.$'\n'$(compgen -d ./)
  while IFS= read -r folder; do
    [[ -S $folder/control.sock ]] || continue
    for socket in "$folder"/*.sock; do
      name=${socket##*/}
      name=${name%.sock}
      # Another user could create a file with a name that the shell would run.
      [[ $name != control && $name =~ ^[A-Za-z0-9_-][A-Za-z0-9_.-]*$ ]] && _swarmtop_words "$name"
    done
  done <<<"$folders"
}

complete -F _swarmtop swarmtop
