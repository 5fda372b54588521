import { getField } from '../../basics/objects.ts'

type PackageManager = 'apt' | 'dnf'

/** The facts about a machine that decide the text of a built-in command. */
export type CommandSystem = { readonly isRoot: boolean; readonly packageManager: PackageManager | null }

const SUDO = 'sudo -n '

export const UPGRADE = '@upgrade'
export const REBOOT_DUE = '@reboot-due'
export const UPGRADE_ALL_NODES = `maintenance all --reboot -- ${UPGRADE}`

/** `sudo`: the start of a command that needs root. A maintenance stores the name, because its nodes may differ. */
const BUILT_IN_COMMANDS: Readonly<Record<string, Readonly<Record<PackageManager, (sudo: string) => string>>>> = {
  [UPGRADE]: {
    apt: sudo =>
      [
        // Otherwise apt only warns of a source that it can't reach, and the upgrade finds nothing.
        `${sudo}apt-get -o APT::Update::Error-Mode=any update &&\n${sudo}DEBIAN_FRONTEND=noninteractive apt-get -y`,
        // Each kernel is a new package.
        '--with-new-pkgs -o DPkg::Lock::Timeout=300',
        // With a terminal of its own, dpkg would leave the session of the command.
        '-o Dpkg::Use-Pty=0',
        // Edited configuration files are kept without a question.
        '-o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold upgrade',
      ].join(' '),
    dnf: sudo => `${sudo}dnf -y --refresh upgrade`,
  },
  // A reboot counts as due if no kernel hook writes the file, or if dnf lacks its plugin.
  [REBOOT_DUE]: {
    apt: () => 'test -f /var/run/reboot-required || ! grep -qs reboot-required /etc/kernel/postinst.d/*',
    dnf: sudo => `! ${sudo}dnf needs-restarting -r`,
  },
}

export const BUILT_IN_NAMES: readonly string[] = Object.keys(BUILT_IN_COMMANDS)

/** The texts of all built-in commands, for all systems. */
export const BUILT_IN_TEXTS: readonly string[] = Object.values(BUILT_IN_COMMANDS)
  .flatMap(Object.values)
  .flatMap(format => [format(''), format(SUDO)])

/** Replaces a built-in name by its text. A machine on which root logs in may have no sudo. */
export const expandCommand = (command: string, { isRoot, packageManager }: CommandSystem): string =>
  getField(BUILT_IN_COMMANDS, command)?.[packageManager ?? 'apt'](isRoot ? '' : SUDO) ?? command
