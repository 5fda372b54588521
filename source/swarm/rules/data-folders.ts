import { repositoryOf } from './images.ts'

type Store = { readonly names: readonly string[]; readonly tag?: RegExp; readonly folder: string }

/**
 * The folders for which the images of well-known databases declare a volume. Many other images declare volumes that
 * hold nothing of value, such as caches.
 */
const DATABASES: readonly Store[] = [
  { names: ['postgres', 'postgis'], tag: /:(?:9|1[0-7])\b/, folder: '/var/lib/postgresql/data' },
  { names: ['postgres', 'postgis'], folder: '/var/lib/postgresql' },
  { names: ['mysql', 'mariadb'], folder: '/var/lib/mysql' },
  { names: ['mongo'], folder: '/data/db' },
  { names: ['redis', 'valkey', 'neo4j', 'minio'], folder: '/data' },
  { names: ['rabbitmq'], folder: '/var/lib/rabbitmq' },
  { names: ['cassandra'], folder: '/var/lib/cassandra' },
  { names: ['couchdb'], folder: '/opt/couchdb/data' },
  { names: ['clickhouse-server'], folder: '/var/lib/clickhouse' },
  { names: ['prometheus'], folder: '/prometheus' },
]

/** These images declare no volume. Without a mount, their data is in the container. */
const STORES_WITHOUT_VOLUME: readonly Store[] = [
  { names: ['elasticsearch', 'elasticsearch-oss'], folder: '/usr/share/elasticsearch/data' },
  { names: ['opensearch'], folder: '/usr/share/opensearch/data' },
  { names: ['meilisearch'], folder: '/meili_data' },
  { names: ['qdrant'], folder: '/qdrant/storage' },
  { names: ['cockroach'], folder: '/cockroach/cockroach-data' },
  { names: ['victoria-metrics'], folder: '/victoria-metrics-data' },
  { names: ['mssql/server'], folder: '/var/opt/mssql' },
]

export const DATA_FOLDERS: readonly string[] = DATABASES.map(({ folder }) => folder)

/** The volume that an image probably declares, judging by its name. */
export const guessDataFolder = (image: string): string | null => findFolder(DATABASES, image)

/** The same for an image that declares none. */
export const guessUndeclaredFolder = (image: string): string | null => findFolder(STORES_WITHOUT_VOLUME, image)

/** Bitnami's images have other folders. */
function findFolder(stores: readonly Store[], image: string): string | null {
  const [name = '', owner = ''] = repositoryOf(image).split('/').toReversed()
  if (owner.startsWith('bitnami')) return null
  const version = image.slice(repositoryOf(image).length).split('@', 1)[0] ?? ''
  const named = stores.filter(({ names }) => names.includes(name) || names.includes(`${owner}/${name}`))
  return named.find(({ tag }) => tag?.test(version) ?? true)?.folder ?? null
}
