import assert from 'node:assert/strict'
import { test } from 'node:test'
import { placeAlone } from '../../../source/dashboard/screens/panels/layout.ts'
import { Panes } from '../../../source/dashboard/screens/panels/panes.tsx'
import { apiService } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'
import { PORTS } from './readme-example.tsx'

test('the example lists the services with ports', () => {
  const ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'ingress' }]
  const services = [{ ...apiService({ name: 'web' }), Endpoint: { Ports: ports } }, apiService({ name: 'worker' })]
  const state = stateOf({ reading: { ...wellReading, services, tasks: [] } })
  const screen = <Panes bands={[[placeAlone(PORTS, { width: 30, height: 5 })]]} />
  assert.deepEqual(renderLines(screen, { state, columns: 30 }), [
    '┌─ Ports ────────────────────┐',
    '│   NAME  PORTS              │',
    '│ · web   *:8080->80/tcp     │',
    '│                            │',
    '└────────────────────────────┘',
  ])
})
