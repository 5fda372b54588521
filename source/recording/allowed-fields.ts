import { INFO_FIELDS, SWARM_FIELDS, VERSION_FIELDS } from '../swarm/api/info.ts'
import { NETWORK_FIELDS } from '../swarm/api/network.ts'
import { NODE_FIELDS } from '../swarm/api/node.ts'
import { CONFIG_FIELDS, SECRET_FIELDS } from '../swarm/api/secret.ts'
import { SERVICE_FIELDS } from '../swarm/api/service.ts'
import { SERVICE_SPEC, TASK_SPEC } from '../swarm/api/service-spec.ts'
import { TASK_FIELDS } from '../swarm/api/task.ts'
import { VOLUME_FIELDS } from '../swarm/api/volume.ts'
import { recorderOf } from './field-recorders.ts'

/** Only the fields in these tables are recorded, so a later version of the API adds nothing to a recording. */
export const RECORDERS = {
  info: recorderOf(INFO_FIELDS),
  version: recorderOf(VERSION_FIELDS),
  node: recorderOf(NODE_FIELDS),
  /** Without `Spec` and `PreviousSpec`, which `serviceSpec` records. */
  service: recorderOf(SERVICE_FIELDS),
  /** Without the task template, which is recorded only once for a service and its tasks. */
  serviceSpec: recorderOf(SERVICE_SPEC),
  /** Without `Spec`, which `taskTemplate` records. */
  task: recorderOf(TASK_FIELDS),
  taskTemplate: recorderOf(TASK_SPEC),
  swarm: recorderOf(SWARM_FIELDS),
  network: recorderOf(NETWORK_FIELDS),
  volume: recorderOf(VOLUME_FIELDS),
  secret: recorderOf(SECRET_FIELDS),
  config: recorderOf(CONFIG_FIELDS),
}
