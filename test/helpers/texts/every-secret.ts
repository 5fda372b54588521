import type { RecordedResource } from '../../../source/recording/record-state.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { apiManager, apiService, apiTask, nodeIdOf, serviceIdOf } from '../builders/api.ts'

/** Values that must never be recorded, by their place. Each value occurs only once in the reading below. */
export const SECRETS = {
  environment: 'sEnvironment1',
  environmentName: 'sEnvironmentName1',
  command: 'sCommand1',
  argument: 'sArgument1',
  healthTest: 'sHealthTest1',
  serviceLabel: 'sServiceLabel1',
  containerLabel: 'sContainerLabel1',
  taskLabel: 'sTaskLabel1',
  nodeLabel: 'sNodeLabel1',
  engineLabel: 'sEngineLabel1',
  infoLabel: 'sInfoLabel1',
  labelUrl: 'sLabelUrl1',
  constraint: 'sConstraint1',
  image: 'sImage1',
  previousImage: 'sPreviousImage1',
  previousEnvironment: 'sPreviousEnvironment1',
  mountSource: 'sMountSource1',
  mountOption: 'sMountOption1',
  mountPassword: 'sMountPassword1',
  mountLabel: 'sMountLabel1',
  logOption: 'sLogOption1',
  logUrl: 'sLogUrl1',
  networkOption: 'sNetworkOption1',
  taskError: 'sTaskError1',
  taskMessage: 'sTaskMessage1',
  nodeMessage: 'sNodeMessage1',
  updateMessage: 'sUpdateMessage1',
  infoError: 'sInfoError1',
  warning: 'sWarning1',
  proxy: 'sProxy1',
  registry: 'sRegistry1',
  workerToken: 'SWMTKN-1-sWorkerToken1',
  managerToken: 'SWMTKN-1-sManagerToken1',
  caKey: 'sCaKey1',
  externalCa: 'sExternalCa1',
  unlockKey: 'SWMKEY-1-sUnlockKey1',
  swarmLabel: 'sSwarmLabel1',
  secretData: 'sSecretData1',
  secretLabel: 'sSecretLabel1',
  configData: 'sConfigData1',
  driverOption: 'sDriverOption1',
  volumeOption: 'sVolumeOption1',
  volumeLabel: 'sVolumeLabel1',
  networkDriver: 'sNetworkDriver1',
  networkLabel: 'sNetworkLabel1',
  seccomp: 'sSeccomp1',
  credentialSpec: 'sCredentialSpec1',
  pluginEnvironment: 'sPluginEnvironment1',
  unheardOf: 'sUnheardOf1',
} as const

const s = SECRETS

/** Secrets inside other texts. Each secret contains `sPlant`. */
export const PLANTS = {
  user: 'https://sPlantUser1@github.com/x.git',
  password: 'https://me:sPlantUrl1@example.com',
  quoted: 'password="a sPlantQuoted1"',
  listed: 'token=a,sPlantListed1',
  option: 'mysql --password sPlantOption1',
  colon: 'password: sPlantColon1',
  json: '{"password":"sPlantJson1"}',
  escapedJson: 'desc = "{\\"api-token\\":\\"sPlantEscaped1\\"}"',
  bearer: 'Authorization: Bearer sPlantBearer1',
  bearerAlone: 'Bearer sPlantBearerAlone1',
  basic: 'Authorization: Basic sPlantBasic1==',
  basicAlone: 'Basic sPlantBasicAlone1==',
  command: `starting container failed: exec: "sh -c 'curl -u me:sPlantCommand1'": executable file not found in $PATH`,
  started: 'exec: "/bin/x --y sPlantStarted1": stat /bin/x --y sPlantStarted1: no such file or directory',
  pwd: 'pwd=sPlantPwd1',
  auth: 'auth=sPlantAuth1',
  signature: 'https://s3.example.com/x?sig=sPlantSignature1&a=b',
  credential: 'cred=sPlantCred1',
  private: 'private=sPlantPrivate1',
  slack: 'https://hooks.slack.com/services/T0/B0/sPlantSlack1',
  discord: 'https://discord.com/api/webhooks/1/sPlantDiscord1',
} as const

const plants: readonly string[] = Object.values(PLANTS)
const plantsAs = (prefix: string): Readonly<Record<string, string>> =>
  Object.fromEntries(plants.map((plant, index) => [`${prefix}-${index}`, plant]))

const spec = {
  ContainerSpec: {
    Image: `https://me:${s.image}@registry.example.com/web:1`,
    Labels: { 'db.password': s.containerLabel },
    Env: [`DB_PASSWORD=${s.environment}`, `${s.environmentName}=1`],
    Command: ['serve', s.command],
    Args: ['--token', s.argument],
    Healthcheck: { Test: ['CMD', 'curl', s.healthTest], Interval: 5e9 },
    Mounts: [
      {
        Type: 'volume',
        Source: `smb://me:${s.mountSource}@files/share`,
        Target: '/data',
        VolumeOptions: {
          Labels: { token: s.mountLabel },
          DriverConfig: {
            Name: 'local',
            Options: {
              ...plantsAs('o'),
              type: 'cifs',
              o: `username=me,password=${s.mountPassword}`,
              'api-key': s.mountOption,
            },
          },
        },
      },
    ],
    Privileges: { CredentialSpec: { Config: s.credentialSpec }, Seccomp: { Profile: s.seccomp } },
    NewInSomeYear: { text: s.unheardOf },
  },
  PluginSpec: { Name: 'x', Env: [s.pluginEnvironment] },
  Placement: { Constraints: [`node.labels.rack-token==${s.constraint}`] },
  Networks: [{ Target: 'net-1', Aliases: ['web'], DriverOpts: { secret: s.networkOption } }],
  LogDriver: {
    Name: 'splunk',
    Options: { 'splunk-token': s.logOption, 'splunk-url': `https://me:${s.logUrl}@logs.example.com` },
  },
}

const web = apiService({
  name: 'web',
  labels: {
    ...plantsAs('app'),
    'traefik.auth.secret': s.serviceLabel,
    'x.basicauth.users': 'sPlantUsers1',
    mirror: `https://me:${s.labelUrl}@example.com`,
  },
  update: { State: 'paused', Message: `pulling from https://me:${s.updateMessage}@registry failed` },
  previous: {},
})

const cluster = {
  ID: 'cluster-1',
  Spec: {
    Name: 'default',
    Labels: { secret: s.swarmLabel },
    CAConfig: {
      SigningCAKey: s.caKey,
      ExternalCAs: [
        { Protocol: 'cfssl', URL: `https://me:${s.externalCa}@ca.example.com` },
        ...plants.map(URL => ({ URL })),
      ],
    },
  },
  JoinTokens: { Worker: s.workerToken, Manager: s.managerToken },
  UnlockKey: s.unlockKey,
}

/** A reading with a secret in each field that can contain one. */
export const everySecretReading = {
  info: {
    ID: 'engine-1',
    Name: 'm1',
    Labels: ['zone=a', `engine.password=${s.infoLabel}`],
    HttpProxy: `http://me:${s.proxy}@proxy:3128`,
    RegistryConfig: { IndexConfigs: { registry: { Name: s.registry } } },
    Warnings: [...plants, `cannot reach https://me:${s.warning}@example.com`],
    Swarm: { NodeID: nodeIdOf('m1'), Error: `dial https://me:${s.infoError}@m2: refused`, Cluster: cluster },
  },
  version: { Version: '28.2.2', ApiVersion: '1.50' },
  nodes: [
    apiManager('m1', {
      isLeader: true,
      message: `https://me:${s.nodeMessage}@m1 does not answer; ${plants.join('; ')}`,
      labels: { 'rack-token': s.nodeLabel, ...plantsAs('rack') },
      engineLabels: { passphrase: s.engineLabel },
    }),
  ],
  services: [
    {
      ...web,
      Spec: { ...web.Spec, TaskTemplate: spec },
      PreviousSpec: {
        ...web.PreviousSpec,
        TaskTemplate: {
          ContainerSpec: {
            Image: `https://me:${s.previousImage}@registry.example.com/web:0`,
            Env: [`A=${s.previousEnvironment}`],
          },
        },
      },
    },
  ],
  tasks: [
    {
      ...apiTask({
        service: 'web',
        slot: 1,
        node: 'm1',
        state: 'failed',
        error: `pull https://me:${s.taskError}@registry.example.com/web:1: denied`,
        exitCode: 1,
      }),
      ServiceID: serviceIdOf('web'),
      Labels: { 'api-key': s.taskLabel },
      Spec: spec,
    },
  ].flatMap(task => [
    { ...task, Status: { ...task.Status, Message: `retry with token=${s.taskMessage}` } },
    ...plants.map((plant, index) => ({
      ...task,
      ID: `${task.ID}-${index}`,
      Status: { ...task.Status, Message: plant, Err: `failed: ${plant}: unknown` },
    })),
  ]),
} as unknown as ApiReading

export const everySecretResources: Readonly<Record<RecordedResource, unknown>> = {
  swarm: cluster,
  networks: [
    { Id: 'net-1', Name: 'net', Options: { 'vpn-secret': s.networkDriver }, Labels: { credentials: s.networkLabel } },
  ],
  volumes: {
    Volumes: [
      {
        Name: 'data',
        Driver: 'local',
        Options: { o: `user=me,password=${s.volumeOption}` },
        Labels: { token: s.volumeLabel },
      },
    ],
  },
  secrets: [
    {
      ID: 'secret-1',
      Spec: {
        Name: 'db',
        Data: s.secretData,
        Labels: { password: s.secretLabel },
        Driver: { Name: 'vault', Options: { token: s.driverOption } },
      },
    },
  ],
  configs: [{ ID: 'config-1', Spec: { Name: 'app', Data: s.configData, Labels: {} } }],
}
