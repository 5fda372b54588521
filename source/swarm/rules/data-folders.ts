import { repositoryOf } from './images.ts'

/**
 * The folders for which the images of well-known databases declare a volume. Many other images declare volumes that
 * hold nothing of value, such as caches.
 */
const DATABASES: readonly { readonly names: readonly string[]; readonly tag?: RegExp; readonly folder: string }[] = [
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

export const DATA_FOLDERS: readonly string[] = DATABASES.map(({ folder }) => folder)

/** The volume that an image probably declares, judging by its name. Bitnami's images have other folders. */
export function guessDataFolder(image: string): string | null {
  const [name = '', owner = ''] = repositoryOf(image).split('/').toReversed()
  if (owner.startsWith('bitnami')) return null
  const version = image.slice(repositoryOf(image).length).split('@', 1)[0] ?? ''
  return DATABASES.find(({ names, tag }) => names.includes(name) && (tag?.test(version) ?? true))?.folder ?? null
}
