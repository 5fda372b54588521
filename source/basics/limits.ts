import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from './time-units.ts'

/** The most bytes that an answer or an output may have, and the longest time that it may take. */
export type Limit = { readonly bytes: number; readonly ms: number }

const [KIB, MIB] = [2 ** 10, 2 ** 20]

/**
 * The limits on everything that engines and child processes send. They only stop faults, and are far above what real
 * swarms need. media/docs/reference.md names those that a user can meet.
 */
export const LIMITS = {
  /** The body of one answer. Its time starts with the headers. `findAnswerLimit` has the paths of each kind. */
  answers: {
    /** 10,000 tasks have about 20 MiB. The longest string of Node has 512 MiB. */
    largeList: { bytes: 256 * MIB, ms: 10 * MINUTE_MS },
    list: { bytes: 64 * MIB, ms: 5 * MINUTE_MS },
    /** A container takes about 2 KiB. */
    nodeList: { bytes: 32 * MIB, ms: 5 * MINUTE_MS },
    /** Swarm stores objects of up to 1.5 MB, and JSON needs up to six bytes for a character. */
    object: { bytes: 16 * MIB, ms: 2 * MINUTE_MS },
    /** The measurements of a container have about 4 KiB. */
    short: { bytes: MIB, ms: 30 * SECOND_MS },
  },
  /** For all answers that are arriving, together. */
  answerBudgetBytes: 384 * MIB,
  /**
   * Objects and lists in an answer that is parsed at once: this many, or one in so many characters. Real answers have
   * one in 60. A list of `{}` within the size limit would take half a minute and a gigabyte to parse.
   */
  json: { objects: 250_000, lengthPerObject: 32 },

  /** Whole calls, with the wait for their headers. The readings of the dashboard adapt: see `reading-timeouts.ts`. */
  callsMs: {
    /** Longer than the 20 s after which the engine itself aborts a call to the leader. */
    fetch: 25 * SECOND_MS,
    /** An update makes up to three short calls. Without a leader, each can take those 20 s. */
    operation: 45 * SECOND_MS,
    /** Also waits for a manager to leave the raft, for networks that are still in use, or for all services of a stack. */
    removal: 90 * SECOND_MS,
    /** An engine that leaves first stops its tasks. */
    membership: 2 * MINUTE_MS,
    /** Swarm waits for a silent node until that node is down. Over ssh, the first call includes a login. */
    logTail: 15 * SECOND_MS,
    /** After the first lines. Swarm sometimes sends all lines, and never ends the answer. */
    logTailSilence: 3 * SECOND_MS,
    planReading: 90 * SECOND_MS,
    /** Networks, secrets and configs together, for a plan or an export. */
    lists: 30 * SECOND_MS,
    /** A question waits 2 s for its plan. If the lists take longer than this, the plan is made without them. */
    planIds: SECOND_MS,
    /** The reading waits for them. After this time it goes on without them. */
    volumes: 2 * SECOND_MS,
    /** Longer than the engine's own limits for a registry that does not answer. */
    registry: 90 * SECOND_MS,
    /** A yes waits for this answer. The engine gives a silent registry 15 s, and then reports the reason. */
    imageLookup: 20 * SECOND_MS,
    /** ssh gives up after 30 s without a connection, and reports the reason. */
    nodeLogin: 45 * SECOND_MS,
    /** The login, and then an engine that is starting. */
    machineStatus: 90 * SECOND_MS,
    nodeRead: 45 * SECOND_MS,
    /** Measurements on the connected engine wait for the readings of the swarm. */
    sharedNodeRead: 5 * MINUTE_MS,
    /** Two files of a machine. The numbers of its tasks wait for them. */
    procRead: 10 * SECOND_MS,
    /** For all images of a prune together. After this time the question calls the remaining ones local. */
    imageOrigins: 10 * SECOND_MS,
    /** Deleting images, or stopping a container after its grace period. */
    nodeOperation: 10 * MINUTE_MS,
    /** A connection to a published port. TCP sends its first packet again after 1 s. */
    port: 3 * SECOND_MS,
    shellStart: 30 * SECOND_MS,
    shellControl: 3 * SECOND_MS,
    /** A simulation answers only after its current step, which takes long in a large swarm. */
    simulation: 10 * SECOND_MS,
    /** The same for `swarmtop machine`, and for a new cluster, whose engine first stops its tasks. */
    simulationChange: MINUTE_MS,
  },

  /** The steps of a check with traffic. The first three fit into the lifetime of a probe. The first includes a pull. */
  probesMs: {
    firstStart: 2 * MINUTE_MS,
    secondStart: 45 * SECOND_MS,
    results: 2 * MINUTE_MS,
    removal: 30 * SECOND_MS,
    stop: 8 * SECOND_MS,
  },

  /** The silence of a shared ssh login. `replace` leaves a ping time for a new login. `close` begins after it. */
  sharedLoginMs: { replace: 5 * SECOND_MS, close: 25 * SECOND_MS },

  /** Child processes. They are stopped at their limit. */
  programs: {
    /** A deploy asks the registry about each image, which can take long. */
    planned: { bytes: 64 * MIB, ms: HOUR_MS },
    /** A command that has passed its plan. A stop leaves its work half done, so the limit is very high. */
    confirmed: { bytes: 1024 * MIB, ms: DAY_MS },
    alert: { bytes: MIB, ms: MINUTE_MS },
    /** `docker stats` and the like in the ssh session of a node. The time includes the login. */
    onNode: { bytes: MIB, ms: 2 * MINUTE_MS },
    /** `docker system dial-stdio` there, for one answer. The time includes the engine's work, such as a prune. */
    apiOnNode: { bytes: 32 * MIB, ms: 10 * MINUTE_MS },
    /** The user may have to allow the access to a keychain. */
    credentialHelper: { bytes: MIB, ms: 30 * SECOND_MS },
    /** `ssh -G`, `stty` and `mkfifo`. */
    tool: { bytes: MIB, ms: 5 * SECOND_MS },
  },
  /** The end of the output of a command, which is the only part that is kept. */
  keptOutputBytes: 256 * KIB,
  /** The end of a failed task's log. More lines are read than shown, because blank ones are dropped. */
  logTail: { lines: 100, lineLength: 500 },
  /** The end of the output of a command on a node. */
  nodeOutput: { lines: 1000, lineLength: 300 },
  /** From SIGTERM to SIGKILL. swarmtop ends within a second of Ctrl+C. */
  stopGraceMs: 500,
  /** From the end of a program to the end of its output, which a busy machine relays late. */
  outputEndMs: 3 * SECOND_MS,

  /** Streams last, so only the memory for their unfinished parts is limited. A shell is read as fast as it is shown. */
  streams: {
    /** An event has a few hundred characters. A longer line ends the stream. */
    eventLineLength: MIB,
    /** The engine splits lines at 16 KiB. The rest of a longer frame is skipped. */
    logFrameBytes: 64 * KIB,
    /** Lines that are longer after joining their parts are shown as several lines. */
    logLineLength: 64 * KIB,
    /** For each stream: the parts of unfinished lines, and the details that identify tasks. */
    logPartsLength: MIB,
    /** The lines that a log shows, and again the lines that wait for their turn. */
    logLines: 20_000,
    logLength: 8_000_000,
    /** The lines of `watch` and the output of its commands that wait for a slow reader. Further ones are dropped. */
    unreadBytes: 4 * MIB,
    /** `LogLevel DEBUG` prints many lines after the reason of a failure. */
    sshErrorLength: 64 * KIB,
  },
} as const
