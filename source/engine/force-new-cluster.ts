import type { EngineResult } from './engine.ts'
import { createEngineClient } from './http/client.ts'
import { EngineAgent } from './http/engine-agent.ts'
import type { ConnectUnixSocket } from './http/open-socket.ts'
import { requestText } from './http/request.ts'
import { VersionNegotiation } from './http/version-negotiation.ts'

/**
 * Makes a simulated engine the only manager of its swarm, like `docker swarm init --force-new-cluster
 * --advertise-addr`. The answer arrives some seconds later, when the manager has restarted.
 */
export async function forceNewCluster(
  path: string,
  address: string,
  signal: AbortSignal,
  connect?: ConnectUnixSocket,
): Promise<EngineResult<string>> {
  const endpoint = { kind: 'unix', path, name: `unix://${path}`, context: '' } as const
  const agent = new EngineAgent(endpoint, { keepAlive: false }, connect)
  try {
    const plainClient = createEngineClient(endpoint, agent)
    const client = new VersionNegotiation({ client: plainClient, limit: null }, null).addVersionTo(plainClient)
    return await requestText(client, { method: 'POST', path: '/swarm/init', body: createBody(address), signal })
  } finally {
    agent.destroy()
  }
}

/** Source: docker/cli cli/command/swarm/init.go */
const createBody = (address: string) => ({
  ListenAddr: '0.0.0.0:2377',
  AdvertiseAddr: address,
  DataPathAddr: '',
  DataPathPort: 0,
  DefaultAddrPool: [],
  SubnetSize: 24,
  ForceNewCluster: true,
  AutoLockManagers: false,
  Availability: '',
  Spec: {
    Labels: null,
    Orchestration: {},
    Raft: {},
    Dispatcher: {},
    CAConfig: {},
    TaskDefaults: {},
    EncryptionConfig: {},
  },
})
