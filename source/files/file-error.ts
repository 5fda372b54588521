/** Returns a clause that says why the system could not read or write a file. */
export function explainFileError(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException
  return REASONS[code ?? ''] ?? message ?? 'unknown error'
}

/** Like `explainFileError`, for writing: ENOENT means that the folder does not exist. */
export function explainWriteError(error: unknown): string {
  const { code, syscall } = error as NodeJS.ErrnoException
  if (code === 'ENOENT') return 'no such folder'
  // A recursive mkdir returns this error if the path is a file.
  if (code === 'EEXIST' && syscall === 'mkdir') return NOT_A_FOLDER
  return explainFileError(error)
}

export const FILE_EXISTS = 'the file already exists; choose another name'
export const IS_A_FOLDER = 'it is a folder'
const NOT_A_FOLDER = 'part of the path is not a folder'

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file',
  EEXIST: FILE_EXISTS,
  EISDIR: IS_A_FOLDER,
  ENOTDIR: NOT_A_FOLDER,
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the disk is read-only',
  ENOSPC: 'the disk is full',
  EDQUOT: 'your disk quota is used up',
  EFBIG: 'the file has reached its largest size',
  EIO: 'disk error',
  ENAMETOOLONG: 'the name is too long',
  EMFILE: 'this process has too many open files (ulimit -n)',
  ENXIO: 'it is a socket',
  ELOOP: 'it is a symbolic link',
}
