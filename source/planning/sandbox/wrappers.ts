/* The shell scripts that stand in front of docker and other programs while a command is planned. */

import { EXIT_NOT_EXECUTABLE } from '../../basics/exit-codes.ts'

/** A whole wrapper around one of the guards below. It appends each refused call to the file `log`. */
export const formatWrapper = (log: string, guard: string): string => `#!/bin/sh
refuse() {
  echo "swarm $1" >>${quote(log)}
  echo "swarmtop plan: refused to run $1, which could reach the real swarm" >&2
  exit ${EXIT_NOT_EXECUTABLE}
}
refuse_registry() {
  echo "registry $1" >>${quote(log)}
  echo "swarmtop plan: refused to run $1, which could change a registry" >&2
  exit ${EXIT_NOT_EXECUTABLE}
}
${guard}
`

/** Returns each refused call once. */
export const readRefusals = (log: string): readonly { readonly call: string; readonly isRegistry: boolean }[] =>
  [...new Set(log.match(/^(?:swarm|registry) .+/gm))].map(line => ({
    call: line.slice(line.indexOf(' ') + 1),
    isRegistry: line.startsWith('registry'),
  }))

export const formatRefusal = (program: string): string => `refuse ${program}`

/**
 * Checks the options before the subcommand. Short ones can be joined, as in `-Dcprod`, and `-l` takes the rest of its
 * word or the next word.
 * Source: docker/cli cli/flags/options.go (InstallFlags)
 */
export const formatDockerGuard = (docker: string, host: string, deployLog: string): string => `${CHECK_COMMAND}
${formatDeployLogger(deployLog)}
check_options() {
  while [ $# -gt 0 ]; do
    case $1 in
      --host | --host=*) refuse 'docker --host' ;;
      --context | --context=*) refuse 'docker --context' ;;
      --config | --log-level | --tlscacert | --tlscert | --tlskey) [ $# -gt 1 ] && shift ;;
      --*) ;;
      -?*)
        case \${1%%[l=]*} in
          *H*) refuse 'docker -H' ;;
          *c*) refuse 'docker -c' ;;
        esac
        [ "\${1%%[l=]*}l" = "$1" ] && [ $# -gt 1 ] && shift
        ;;
      *) log_deploy "$@"; check_command "$@"; return ;;
    esac
    shift
  done
}
(check_options "$@") || exit
copy=${quote(host)}
[ "\${DOCKER_HOST:-$copy}" = "$copy" ] || refuse 'docker with another DOCKER_HOST'
[ -z "\${DOCKER_CONTEXT:-}" ] || refuse 'docker with DOCKER_CONTEXT'
unset DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_CERT_PATH
export DOCKER_HOST="$copy"
exec ${quote(docker)} "$@"`

/** `variables`: the names of those with a value; `null` if they are unknown. `words`: those after `stack deploy`. */
export type DeployCall = {
  readonly folder: string
  readonly variables: ReadonlySet<string> | null
  readonly words: readonly string[]
}

/** Logs only the names of the variables, never their values. An empty field ends a call. */
const formatDeployLogger = (log: string): string => `log_deploy() {
  case "$1 \${2:-}" in 'stack deploy' | 'stack up') shift 2 ;; *) return 0 ;; esac
  printf '%s\\0' "$PWD" "$(awk 'BEGIN { for (name in ENVIRON) if (length(ENVIRON[name])) print name }' 2>/dev/null || echo -)" \\
    "$@" '' >>${quote(log)}
}`

/** Returns each call once. */
export const readDeployCalls = (log: string): readonly DeployCall[] =>
  [...new Set(log.split('\0\0').slice(0, -1))].map(call => {
    const [folder = '', names = '-', ...words] = call.split('\0')
    return { folder, variables: names === '-' ? null : new Set(names.split('\n')), words }
  })

export const formatPluginGuard = (plugin: string, path: string): string => `${CHECK_COMMAND}
(check_command ${plugin} "$@") || exit
exec ${quote(path)} "$@"`

/** These commands of the CLI itself change a registry only through the engine, where the copy refuses them. */
const ENGINE_COMMANDS = `attach checkpoint commit completion config container context cp create diff events exec export
  help history images import info inspect kill load login logout logs network node pause plugin port ps pull push rename
  restart rm rmi run save search secret service stack start stats stop swarm system tag top unpause update version volume
  wait`.split(/\s+/)

/**
 * The CLI itself calls registries for `manifest` and `trust`. Builders and plugins have connections of their own, so
 * only their commands that are known to read are allowed. Any other word may be a plugin. Callers use a subshell,
 * because a stack file may read exported variables with the same names.
 */
const CHECK_COMMAND = `find_operands() {
  first= second=
  while [ $# -gt 0 ]; do
    case $1 in
      --builder | -f | --file | -p | --project-name | --project-directory | --env-file | --profile | --ansi | --progress | --parallel)
        [ $# -gt 1 ] && shift ;;
      -*) ;;
      *) if [ -z "$first" ]; then first=$1; else second=$1; return; fi ;;
    esac
    shift
  done
}
check_command() {
  command=$1
  shift
  find_operands "$@"
  case $command in
    ${ENGINE_COMMANDS.join(' | ')}) return ;;
    build) first= ;;
    image) [ "$first" = build ] || return 0 ;;
    manifest) case $first in '' | inspect | create | annotate | rm) return ;; esac ;;
    trust) case $first in '' | inspect | key) return ;; esac ;;
    compose) case $first in '' | config | convert | version) return ;; esac ;;
    buildx | builder) case "$first $second" in ' ' | 'version '* | 'ls '* | 'imagetools inspect') return ;; esac ;;
    *) refuse_registry "docker $(printf %.60s "$command") (unknown, or a plugin)" ;;
  esac
  refuse_registry "docker $command$(printf %.60s "\${first:+ $first}")"
}`

const quote = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`
