import { repositoryOf } from './images.ts'

/** A well-known program that stores data. */
export type Store = {
  readonly names: readonly string[]
  readonly tag?: RegExp
  /** It keeps its data here by default. */
  readonly folder: string
  /** Finds another folder in its variables, which have a line each, or in its command. */
  readonly setting?: RegExp
  /** A mount must contain its data folder. For other stores, a mount below `folder` may have all their data. */
  readonly needsWholeFolder?: true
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

const POSTGRES = { names: ['postgres', 'postgis'], setting: matchVariable('PGDATA') }

/**
 * The images of these stores declare a volume for their folder. Many other images declare volumes that hold nothing of
 * value, such as caches.
 */
const STORES_WITH_VOLUME: readonly Store[] = [
  { ...POSTGRES, tag: /:(?:9|1[0-7])\b/, folder: '/var/lib/postgresql/data' },
  { ...POSTGRES, folder: '/var/lib/postgresql', needsWholeFolder: true },
  { names: ['mysql', 'mariadb'], folder: '/var/lib/mysql', setting: matchOption('datadir'), needsWholeFolder: true },
  { names: ['mongo'], folder: '/data/db', setting: matchOption('dbpath') },
  { names: ['redis', 'valkey'], folder: '/data', setting: matchOption('dir') },
  { names: ['neo4j'], folder: '/data', setting: matchVariable('NEO4J_(?:server|dbms)_directories_data') },
  { names: ['minio'], folder: '/data', setting: MINIO_DRIVE },
  { names: ['rabbitmq'], folder: '/var/lib/rabbitmq', setting: matchVariable('RABBITMQ_MNESIA_(?:BASE|DIR)') },
  { names: ['cassandra'], folder: '/var/lib/cassandra' },
  { names: ['couchdb'], folder: '/opt/couchdb/data' },
  { names: ['clickhouse-server'], folder: '/var/lib/clickhouse' },
  { names: ['prometheus'], folder: '/prometheus', setting: matchOption(String.raw`storage\.tsdb\.path`) },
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
  { names: ['cockroach'], folder: '/cockroach/cockroach-data' },
  { names: ['victoria-metrics'], folder: '/victoria-metrics-data' },
  { names: ['mssql/server'], folder: '/var/opt/mssql' },
]

export const DATA_FOLDERS: readonly string[] = [...new Set(STORES_WITH_VOLUME.map(({ folder }) => folder))]

/** Judges by the name of the image. Bitnami's images have other folders. */
export function guessStore(image: string): Store | null {
  const [name = '', owner = ''] = repositoryOf(image).split('/').toReversed()
  if (owner.startsWith('bitnami')) return null
  const named = [...OTHER_STORES, ...STORES_WITH_VOLUME].filter(
    ({ names }) => names.includes(name) || names.includes(`${owner}/${name}`),
  )
  return named.find(({ tag }) => tag?.test(readTag(image)) ?? true) ?? null
}

/** `:15-alpine`, or `''`. */
const readTag = (image: string): string => image.slice(repositoryOf(image).length).split('@', 1)[0] ?? ''

/** The volume that an image probably declares. */
export function guessDataFolder(image: string): string | null {
  const store = guessStore(image)
  return store !== null && STORES_WITH_VOLUME.includes(store) ? store.folder : null
}

/** The stores whose images declare this volume. An image with an unknown name may be built on one of them. */
export const listStoresAt = (folder: string): readonly Store[] =>
  STORES_WITH_VOLUME.filter(store => store.folder === folder)

/**
 * Since version 18, PostgreSQL keeps its data in a folder for the major version. Without a version in the tag, the
 * `targets` of its mounts may show it.
 */
export function findDefaultDataPath({ folder }: Store, image: string, targets: readonly string[] = []): string {
  const [, major] = MAJOR_IN_TAG.exec(readTag(image)) ?? MAJOR_IN_PATH.exec(targets.join('\n')) ?? []
  return folder === '/var/lib/postgresql' && major !== undefined ? `${folder}/${major}/docker` : folder
}

/** A custom image may have other numbers in its tag, such as a date. */
const MAJOR_IN_TAG = /^:(1[89]|[2-9]\d)\b/
const MAJOR_IN_PATH = /^\/var\/lib\/postgresql\/(\d+)/m

/** A tag such as `latest` may stand for a PostgreSQL before version 18, which has another folder. */
export const hasKnownFolder = ({ folder }: Store, image: string): boolean =>
  folder !== '/var/lib/postgresql' || MAJOR_IN_TAG.test(readTag(image))
