import { MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { defaultDocumentOptions } from '../../../source/dashboard/screens/inspect/document.ts'
import { addLogWriters, appendLogLines, type OpenLog } from '../../../source/dashboard/state/log.ts'
import { resourceKey } from '../../../source/dashboard/state/resource.ts'
import type { ScreenRef } from '../../../source/dashboard/state/screen.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ResourceRef } from '../../../source/swarm/api/references.ts'
import { apiManager, apiNode, apiService, apiTask, NOW, nodeIdOf, serviceIdOf } from '../builders/api.ts'
import { logLine } from '../builders/log-lines.ts'
import { stateOf } from '../builders/state.ts'

type Fields = {
  readonly columns: number
  readonly rows: number
  readonly view: { readonly screen: ScreenRef; readonly focus: string }
}

/** A dashboard in which all untrusted texts are this text: those of the swarm, its logs and the engine. */
export function stateWithText(text: string, { columns, rows, view }: Fields): State {
  const labels = labelsTelling(text)
  const object = {
    ID: 'x',
    Name: text,
    Driver: text,
    Scope: text,
    Labels: labels,
    Spec: { Name: text, Labels: labels },
  }
  const contexts = [{ name: text, description: text, endpoint: text, isCurrent: true, problem: text }]
  return stateOf({
    columns,
    rows,
    reading: readingWithText(text),
    settings: { source: { kind: 'engine', name: text }, hosts: [text, text] },
    view: view.screen.kind === 'inspect' ? { ...view, documentOptions: defaultDocumentOptions('swarm') } : view,
    change: {
      log: logTelling(text),
      contexts: { list: contexts, isRequesting: false, requestedAt: NOW },
      journal: [
        { kind: 'recording-stopped', text, at: NOW, number: 1 },
        { kind: 'host-changed', from: text, to: text, at: NOW, number: 2 },
      ],
      resources: Object.fromEntries(
        (
          [
            [{ kind: 'networks' }, [object]],
            [{ kind: 'secrets' }, [object]],
            [{ kind: 'configs' }, [object]],
            [{ kind: 'volumes' }, { Volumes: [{ ...object, Mountpoint: text }] }],
            [{ kind: 'swarm' }, { ...object, JoinTokens: { Worker: text, Manager: text } }],
            [{ kind: 'swarm', id: '' }, object],
          ] satisfies readonly (readonly [ResourceRef, object])[]
        ).map(([ref, value]) => [
          resourceKey(ref),
          { ref, requestId: null, requestedAt: NOW, value, receivedAt: NOW, problem: null },
        ]),
      ),
    },
  })
}

/** A reading in which all names, labels, images and errors are this text. */
export function readingWithText(text: string): Partial<ApiReading> {
  const labels = labelsTelling(text)
  return {
    nodes: [
      apiManager('m1', { isLeader: true, labels, engineLabels: labels }),
      apiNode({ id: nodeIdOf('w1'), name: text, state: 'down', message: text, address: text, labels }),
    ],
    services: [
      apiService({ name: 'api', image: text, labels, status: [0, 2] }),
      apiService({
        id: serviceIdOf('web'),
        name: text,
        image: text,
        status: [1, 1],
        update: { State: 'completed', Message: text },
      }),
    ],
    tasks: [
      apiTask({ service: 'api', slot: 1, node: 'w1', state: 'failed', desired: 'shutdown', error: text }),
      apiTask({
        service: 'api',
        slot: 1,
        state: 'pending',
        error: text,
        createdAgoMs: MINUTE_MS,
        stateAgoMs: SECOND_MS,
      }),
      apiTask({ service: 'web', slot: 1, node: 'm1', message: text }),
    ],
  }
}

const labelsTelling = (text: string) => ({ [text]: text, 'com.docker.stack.namespace': text })

function logTelling(text: string): OpenLog {
  const source = { kind: 'service', id: serviceIdOf('api') } as const
  const lines = [logLine(text), logLine(`\u001b[31m${text}\u001b[0m`, { task: 'another', isError: true })]
  const log: OpenLog = {
    subject: source,
    since: 0,
    openedAt: NOW,
    requestId: 1,
    host: 0,
    sources: [source],
    streams: [{ source, state: 'open', problem: null, missingLogs: text }],
    chunks: [],
    lineCount: 0,
    characterCount: 0,
    nextLineNumber: 0,
    droppedLines: 0,
    skippedLines: 0,
    writers: new Map(),
    topLine: null,
    pausedAtLine: 0,
    currentHit: null,
    isFull: false,
    isInterrupted: false,
  }
  return appendLogLines(
    addLogWriters(
      log,
      lines.map(({ origin }) => origin),
    ),
    lines,
    text.length * 2,
  )
}
