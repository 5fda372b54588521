#compdef swarmtop
# Completion of swarmtop's commands, options and files in zsh.
# zsh loads this file at the first Tab if it is written to a folder of fpath:
#   swarmtop completion zsh > ~/.zfunc/_swarmtop
# ~/.zshrc has to name this folder before it runs compinit:
#   fpath=(~/.zfunc $fpath)

_swarmtop() {
  local curcontext=$curcontext word command='' flag='' directory=''
  for word in "${(@Q)words[2,CURRENT-1]}"; do
    if [[ -n $flag && $word != -* && ! ($flag == --simulate && " @COMMANDS@ " == *" $word "*) ]]; then
      [[ $flag == --listen ]] && directory=$word
      flag=''
      continue
    fi
    flag=''
    case $word in
      (--listen=*) directory=${word#*=} ;;
      (@VALUE_FLAGS@) flag=$word ;;
      (-*) ;;
      (*) command=${command:-$word} ;;
    esac
  done

  # To _arguments, the word after --simulate can be the scenario or the first operand.
  local commands=_swarmtop_commands
  [[ -n $command || $flag == --simulate ]] && commands=false
  local -a specs=("1:command:$commands")
  @OPERANDS@
  # These commands fail without --listen.
  [[ $command == (machine|simulate) && -z $directory$words[CURRENT] ]] && specs+=('*: :(--listen)')
  @FLAGS@
  _arguments -s -S : $specs
}

_swarmtop_uses() {
  (( $@[(Ie)${command:-dashboard}] ))
}

_swarmtop_commands() {
  local -a commands=(
    @COMMAND_LINES@
  )
  _describe -t commands command commands
}

_swarmtop_topics() {
  local -a topics=(
    @TOPIC_LINES@
  )
  _describe -t topics command topics
}

_swarmtop_actions() {
  local -a actions=(
    @ACTION_LINES@
  )
  _describe -t actions action actions
}

_swarmtop_scenarios() {
  local -a scenarios=(
    @SCENARIO_LINES@
  )
  _alternative 'scenarios:scenario: _describe -t scenarios scenario scenarios' 'files:file:@SCENARIO_FILES@'
}

_swarmtop_contexts() {
  local -a names=(${(f)"$(command swarmtop completion contexts 2>/dev/null)"})
  _wanted contexts expl 'docker context' compadd -a names
}

# The control socket of a simulation is no engine.
_swarmtop_engines() {
  if compset -P 'unix://'; then
    _wanted sockets expl socket _files -g '^control.sock(=)'
  else
    _wanted schemes expl URL compadd -S '' -- @SCHEMES@
  fi
}

# The machines in the folder of --listen, or else of the simulations here and one folder below.
_swarmtop_machines() {
  local -a controls names
  if [[ -n $directory ]]; then controls=(${~directory}/control.sock(N=))
  else controls=(./control.sock(N=) ./*/control.sock(N=)); fi
  names=(${^controls:h}/*.sock(N=:t:r))
  # Another user could create a file with a name that the shell would run.
  names=(${(M)${names:#control}:#[[:alnum:]_-][[:alnum:]_.-]#})
  (( $words[(Ie)list] )) && names=()
  [[ -z "$names$directory" ]] && names=(--listen)
  _wanted machines expl machine compadd -a names
}

if [[ $funcstack[1] == _swarmtop ]]; then
  _swarmtop "$@"
else
  (( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
  compdef _swarmtop swarmtop
fi
