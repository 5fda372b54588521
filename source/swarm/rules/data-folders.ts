import { repositoryOf, toFamiliarName } from './images.ts'

/** A well-known program that stores data. */
export type Store = {
  readonly names: readonly string[]
  /** Selects this row among those with the same names. */
  readonly tag?: RegExp
  /** It keeps its data here by default. */
  readonly folder: string
  /** Finds another folder in its variables, which have a line each, or in its command. */
  readonly setting?: RegExp
  /** A mount must contain its data folder. For other stores, a mount below `folder` may have all their data. */
  readonly needsWholeFolder?: true
  /** The commands that start it. By default, its `names`. */
  readonly servers?: readonly string[]
  readonly isOftenCache?: true
  /** Finds its major version in a tag. It can't read the data of another one. */
  readonly majorVersion?: RegExp
  /**
   * The program's own default, relative to its working folder. It applies if a service replaces the arguments of the image,
   * which name `folder`. That is also the working folder of the image.
   */
  readonly folderWithoutOption?: string
  /** The option that advice names, to point it at its data. */
  readonly folderOption?: string
  /** Finds the folder of one server within `folder`. */
  readonly findServerFolder?: (variables: readonly string[], hostname: string) => string
  /** Finds a setting or the target of a file that may move its data, and that these rules can't read. */
  readonly unreadSetting?: RegExp
}

const PATH = String.raw`["']?(/[^\s"';]*)`
const matchOption = (name: string): RegExp => new RegExp(`--${name}[= ]+${PATH}`, 'g')
const matchVariable = (name: string): RegExp => new RegExp(`^(?:${name})=${PATH}`, 'gm')

/** The options of `minio server`, with the values of those that have one. */
const MINIO_OPTIONS = String.raw`(?: +(?:-\S*(?:address|dir|config|ftp) +[^-\s]\S*|-\S+))*`
/** The first drive, as in `server /export` or `server http://minio{1...4}/data{1...2}`. */
const MINIO_DRIVE = new RegExp(
  String.raw`(?:^MINIO_VOLUMES=|(?<!\S)server${MINIO_OPTIONS} +)["']?(?:https?://[^/\s]+)?${PATH}`,
  'gm',
)

/** Finds the version of PostgreSQL after `pg`, as in `:2.17.2-pg16`, or else at the start of a tag. */
const matchPostgresTag = (version: string): RegExp => new RegExp(String.raw`(?:^:(?!.*\bpg\d)|\bpg)(${version})(?!\d)`)

/** Source: docker-library/postgres docker-entrypoint.sh. From version 18, it also refuses old data in another folder. */
const POSTGRES = {
  names: ['postgres', 'postgis', 'pgvector', 'timescaledb'],
  setting: matchVariable('PGDATA'),
  majorVersion: matchPostgresTag(String.raw`9\.\d|[12]\d`),
}

const POSTGRES_PARENT = '/var/lib/postgresql'

/** Source: prometheus/prometheus Dockerfile, cmd/prometheus/main.go */
const PROMETHEUS: Store = {
  names: ['prometheus'],
  folder: '/prometheus',
  setting: /--storage\.tsdb\.path[= ]+["']?([^\s"';]+)/g,
  folderWithoutOption: 'data',
  folderOption: '--storage.tsdb.path',
  unreadSetting: /--agent\b|--enable-feature[= ]\S*\bagent\b|storage\.local\.path|tsdb\.path[= ]\S*\$/,
}

const RABBITMQ: Store = {
  names: ['rabbitmq'],
  servers: ['rabbitmq-server'],
  folder: '/var/lib/rabbitmq',
  setting: matchVariable('RABBITMQ_MNESIA_(?:BASE|DIR)'),
  findServerFolder: findRabbitFolder,
  unreadSetting: /rabbitmq-env\.conf|CONF_ENV_FILE=|^\/etc\/rabbitmq\/?$/m,
}

/**
 * The folder has the name of the node. A node name without a host gets the hostname too. The image allows long hostnames.
 * Source: rabbitmq/rabbitmq-server deps/rabbit_common/src/rabbit_env.erl
 */
function findRabbitFolder(variables: readonly string[], hostname: string): string {
  const readExactly = (name: string) => variables.findLast(one => one.startsWith(`${name}=`))?.slice(name.length + 1)
  const read = (name: string) => readExactly(`RABBITMQ_${name}`) || readExactly(name)
  const name = read('NODENAME') || 'rabbit'
  const node = name.includes('@') ? name : `${name}@${hostname}`
  return read('MNESIA_DIR') || `${read('MNESIA_BASE') || '/var/lib/rabbitmq/mnesia'}/${node}`
}

/**
 * The images of these stores declare a volume for their folder. Many other images declare volumes that hold nothing of
 * value, such as caches.
 */
const STORES_WITH_VOLUME: readonly Store[] = [
  { ...POSTGRES, tag: matchPostgresTag('1[89]|2\\d'), folder: POSTGRES_PARENT, needsWholeFolder: true },
  { ...POSTGRES, tag: matchPostgresTag('9|1[0-7]'), folder: `${POSTGRES_PARENT}/data` },
  {
    names: ['mysql', 'mariadb'],
    servers: ['mysqld', 'mariadbd'],
    folder: '/var/lib/mysql',
    setting: matchOption('datadir'),
    needsWholeFolder: true,
  },
  {
    names: ['mongo'],
    servers: ['mongod'],
    folder: '/data/db',
    setting: matchOption('dbpath'),
    unreadSetting: /^(?!.*--dbpath).*--configsvr\b/m,
  },
  {
    names: ['redis', 'valkey'],
    servers: ['redis-server', 'valkey-server'],
    folder: '/data',
    setting: matchOption('dir'),
    isOftenCache: true,
    unreadSetting: /--(?:dbfilename|appendfilename|appenddirname|sentinel)\b/,
  },
  { names: ['neo4j'], folder: '/data', setting: matchVariable('NEO4J_(?:server|dbms)_directories_data') },
  { names: ['minio'], servers: ['minio', 'server'], folder: '/data', setting: MINIO_DRIVE },
  RABBITMQ,
  { names: ['cassandra'], folder: '/var/lib/cassandra' },
  { names: ['couchdb'], folder: '/opt/couchdb/data' },
  { names: ['clickhouse-server'], folder: '/var/lib/clickhouse' },
  PROMETHEUS,
]

/**
 * No node shows the data of these stores. Their images declare no volume, or one at `/config`, as many images without
 * data do.
 */
const OTHER_STORES: readonly Store[] = [
  { names: ['linuxserver/mariadb'], folder: '/config' },
  { names: ['elasticsearch', 'elasticsearch-oss'], folder: '/usr/share/elasticsearch/data' },
  { names: ['opensearch'], folder: '/usr/share/opensearch/data' },
  { names: ['meilisearch'], folder: '/meili_data' },
  { names: ['qdrant'], folder: '/qdrant/storage' },
  { names: ['cockroach'], servers: ['start', 'start-single-node'], folder: '/cockroach/cockroach-data' },
  { names: ['victoria-metrics'], folder: '/victoria-metrics-data' },
  { names: ['mssql/server'], folder: '/var/opt/mssql' },
]

export const DATA_FOLDERS: readonly string[] = [...new Set(STORES_WITH_VOLUME.map(({ folder }) => folder))]

/**
 * Judges by the name of the image. Bitnami's images have other folders. For a tag such as `latest`, the `targets` of the
 * mounts choose between the versions of a store.
 */
export function guessStore(image: string, targets: readonly string[] = []): Store | null {
  const [name = '', owner = ''] = repositoryOf(image).split('/').toReversed()
  if (owner.startsWith('bitnami')) return null
  const named = [...OTHER_STORES, ...STORES_WITH_VOLUME].filter(
    ({ names }) => names.includes(name) || names.includes(`${owner}/${name}`),
  )
  const isMounted = ({ folder }: Store): boolean => targets.includes(folder) || targets.includes(`${folder}/`)
  return named.find(store => hasKnownFolder(store, image)) ?? named.find(isMounted) ?? named[0] ?? null
}

/** `:15-alpine`, or `''`. */
const readWholeTag = (image: string): string => image.slice(repositoryOf(image).length).split('@', 1)[0] ?? ''

/** Leaves out a commit, whose first digits would look like a version. */
const readTag = (image: string): string => readWholeTag(image).replace(COMMIT, ':')

/** A hexadecimal word with a letter, or with at least seven digits. `17beta1` has other letters too. */
const COMMIT = /^:(?:\d*[a-f][\da-f]*|\d{7,})(?![\da-z])/i

/** False if the folder depends on the version, and the tag has none. */
export const hasKnownFolder = ({ tag }: Store, image: string): boolean => tag?.test(readTag(image)) ?? true

/** `null` if the tag has no version. The major versions of MySQL, MariaDB and MongoDB have two numbers. */
export function findMajorVersion(image: string): string | null {
  const { majorVersion, names = [] } = guessStore(image) ?? {}
  const pattern = names.includes('mysql') || names.includes('mongo') ? /^:(\d+(?:\.\d+)?)/ : /^:v?(\d+)/
  return (majorVersion ?? pattern).exec(readTag(image))?.[1] ?? null
}

/** Whether both tags have a major version, and the versions differ. `8` may stand for `8.4`. */
export function haveOtherMajorVersions(one: string, other: string): boolean {
  const [short, long] = [one, other].flatMap(image => findMajorVersion(image) ?? []).toSorted()
  return long !== undefined && !`${long}.`.startsWith(`${short}.`)
}

/** Whether the image is from Docker Hub's `library`, with a version in its tag. Other images may set their own folders. */
export const isOfficialDatabase = (image: string): boolean =>
  OFFICIAL_DATABASE.test(toFamiliarName(repositoryOf(image))) && findMajorVersion(image) !== null

/** Without Redis, because a cache often has no volume on purpose. */
const OFFICIAL_DATABASE = /^(?:postgres|mysql|mariadb|mongo|neo4j|rabbitmq|cassandra|couchdb|elasticsearch)$/

/**
 * The volume that an image probably declares. A tag without a version is the latest one, except for a commit: that build may
 * have any version, so the `targets` of the mounts choose.
 */
export function guessDataFolder(image: string, targets: readonly string[]): string | null {
  const store = guessStore(image, COMMIT.test(readWholeTag(image)) ? targets : [])
  return store !== null && STORES_WITH_VOLUME.includes(store) ? store.folder : null
}

/** The stores whose images declare this volume. An image with an unknown name may be built on one of them. */
export const listStoresAt = (folder: string): readonly Store[] =>
  STORES_WITH_VOLUME.filter(store => store.folder === folder)

/**
 * Since version 18, PostgreSQL keeps its data in a folder for the major version. Without a version in the tag, the
 * `targets` of its mounts may show it.
 */
export function findDefaultDataPath({ folder }: Store, image: string, targets: readonly string[]): string {
  if (folder !== POSTGRES_PARENT) return folder
  const major = findMajorVersion(image) ?? MAJOR_IN_PATH.exec(targets.join('\n'))?.[1] ?? '<version>'
  return `${folder}/${major}/docker`
}

const MAJOR_IN_PATH = /^\/var\/lib\/postgresql\/(\d+)/m
