import { foldScript } from '../../basics/shell-command.ts'

/** The nodes exchange their whole tables every 30 s. A difference that lasts this long is a fault. */
export const SYNC_SECONDS = 45

const SCRIPT = foldScript(`
  trap 'exit 0' TERM
  sleep "$1" &
  lifetime=$!
  shift

  icmp() { ping -c 1 -W 1 -s $(($1 - 28)) "$to"; }
  # Some builds of BusyBox have no nc -u. traceroute matches its replies by port.
  udp() { traceroute -n -m 1 -q 1 -w 2 -p "$port" "$to" "$1" | grep "^ *1  *$to "; }
  tcp() { timeout 4 wget -q -Y off -O /dev/null "http://$to:8000/$1"; }
  try() { "$@" || "$@" || "$@"; } >/dev/null 2>&1

  measure() {
    end=$(($(date +%s) + ${SYNC_SECONDS}))
    until try icmp 64; do
      [ "$(date +%s)" -lt $end ] && sleep 1 && continue
      # A node answers ARP itself for each address in its table. So a missing answer means that the table lacks it.
      grep -q "^$to .* 0x2 " /proc/net/arp && echo silent || echo unknown
      return
    done
    try udp 64 || lost="$lost small-udp"
    try tcp small || lost="$lost small-tcp"
    try udp "$full" || lost="$lost full-udp"
    try tcp full || lost="$lost full-tcp"

    # Searches for the largest ping that comes back.
    low=64 high=$((full + 1))
    try icmp "$full" && low=$full
    while [ $((high - low)) -gt 1 ]; do
      size=$(((low + high) / 2))
      try icmp $size && low=$size || high=$size
    done
    echo "$low/$full$lost"
  }

  measure_all() {
    for to; do
      port=$((port + 10))
      echo "$to $(measure)," &
    done
  }

  # Tries the tools on the loopback interface, so that an unfit image does not look like a broken network.
  to=127.0.0.1 port=33000
  read -r full </sys/class/net/eth0/mtu || exit 127
  cd /dev/shm && echo >small && head -c $((2 * full)) /dev/zero >full || exit 127
  httpd -p 8000 && try icmp 64 && try udp 64 && try tcp full || exit 127

  # Without quotes, the results become one line.
  # shellcheck disable=SC2005,SC2046
  echo $(measure_all "$@") &
  wait $lifetime
`)

/**
 * The command of a probe's container. Its arguments are its lifetime in seconds, and the addresses of the probes to
 * test. It prints the results in one line, separated by commas, and answers other probes until its lifetime ends.
 */
export const PROBE_COMMAND: readonly string[] = ['sh', '-c', SCRIPT, 'probe']

export const PACKET_KINDS = ['small-udp', 'small-tcp', 'full-udp', 'full-tcp'] as const
export type PacketKind = (typeof PACKET_KINDS)[number]

export type Measurement =
  /** `unknown`: the sender's node has no entry for the address. `silent`: it has one, but nothing comes back. */
  | { readonly kind: 'unknown' | 'silent' }
  /** `largestBytes`: the largest ping that came back. `fullBytes`: the MTU in the container. */
  | {
      readonly kind: 'answered'
      readonly largestBytes: number
      readonly fullBytes: number
      readonly lost: readonly PacketKind[]
    }

export type ProbeResult = { readonly address: string; readonly measurement: Measurement }

/** `10.0.3.4 silent` or `10.0.3.4 1350/1450 full-udp full-tcp`. Returns `null` for any other text. */
export function parseProbeResult(text: string): ProbeResult | null {
  const [address = '', result = '', ...words] = text.trim().split(' ')
  const lost = PACKET_KINDS.filter(kind => words.includes(kind))
  if (!/^[\d.]{7,15}$/.test(address) || lost.length !== words.length) return null
  if (result === 'unknown' || result === 'silent') return { address, measurement: { kind: result } }
  const [largestBytes, fullBytes] = /^(\d{1,5})\/(\d{1,5})$/.exec(result)?.slice(1).map(Number) ?? []
  if (largestBytes === undefined || fullBytes === undefined) return null
  return { address, measurement: { kind: 'answered', largestBytes, fullBytes, lost } }
}

export function formatProbeResult({ address, measurement }: ProbeResult): string {
  if (measurement.kind !== 'answered') return `${address} ${measurement.kind}`
  return [address, `${measurement.largestBytes}/${measurement.fullBytes}`, ...measurement.lost].join(' ')
}
