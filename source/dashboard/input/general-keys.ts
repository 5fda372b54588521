import { hasFailedOrWasLost } from '../../swarm/life/outcome.ts'
import { readNow } from '../features/connection/polling.ts'
import { fetchNow } from '../features/connection/screen-resources.ts'
import { canLogIn } from '../features/connection/ssh-login.ts'
import { goToNow } from '../features/history/past-keys.ts'
import { openInspect } from '../features/inspect/inspect-keys.ts'
import { openLogs } from '../features/logs/log-keys.ts'
import { activeKeyGroups } from '../features/navigation/active-keys.ts'
import { copySelected } from '../features/navigation/copy.ts'
import { allowDoctorLogins, OPEN_CHECKS } from '../features/navigation/open-checks.ts'
import { openLanes } from '../features/navigation/open-history.ts'
import {
  findNodeProblemToExplain,
  isHealthyTaskSelected,
  openWhy,
  openWhyOf,
  openWhyOrWorst,
} from '../features/navigation/open-why.ts'
import { leaveDetail, listScrollableDetails } from '../features/navigation/scroll-details.ts'
import { flipSort, markSelected, sortByNext } from '../features/navigation/sorting.ts'
import {
  clearView,
  goBack,
  goTo,
  goToPreviousScreen,
  hasOtherScreen,
  isHome,
  leaveScreen,
  moveFocus,
  push,
} from '../features/navigation/views.ts'
import { readNodesNow } from '../features/nodes/read-nodes.ts'
import { stopTrackingLast } from '../features/operations/stop-tracking.ts'
import { targetServices } from '../features/operations/targets.ts'
import { openRebalance } from '../features/rebalance/rebalance-keys.ts'
import { requestRecoveryCard } from '../features/recovery/recovery.ts'
import { leaveCopy, repeatShownWhatIf } from '../features/what-if/what-if-command.ts'
import { findChecksTab } from '../screens/checks/checks.ts'
import { findLogSubject } from '../screens/logs/find-log-subject.ts'
import { focusedPanel, panelNames, rowIds, sortableColumns } from '../screens/registry.ts'
import { findInspectedObject, findSelectedTask } from '../screens/selection.ts'
import type { Action, CommandObjectKind } from '../state/action.ts'
import { notify, withNavigation } from '../state/change-state.ts'
import { andThen, type Step, stay } from '../state/effect.ts'
import { keyHint } from '../state/key-hints.ts'
import { lacksLeader, mayHaveLostQuorum } from '../state/lost-quorum.ts'
import { explainMissingTasks, explainReadOnlyPast } from '../state/read-only-reason.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { goToHit, move, moveSideways } from './move-in-panel.ts'
import { changeWindow, switchMeasuring } from './preferences.ts'
import { findEnterMeaning } from './press-enter.ts'
import { quit } from './quit.ts'
import { openSearchOrFilter, searchHelp } from './search.ts'

/** In the order of `docker inspect`, without the kinds that do not belong to Swarm. */
const INSPECTABLE_KINDS: readonly CommandObjectKind[] = [
  'service',
  'node',
  'task',
  'network',
  'volume',
  'secret',
  'config',
]

/** The keys that work everywhere. */
export const GENERAL_KEYS: readonly Action[] = [
  key('help', ['?'], 'this help', {
    run: state => stay(withNavigation(searchHelp(state, ''), { isHelpOpen: true, helpPage: 'menu' })),
    command: { name: 'help', aliases: ['h'], description: 'open the menu; Tab there lists all keys' },
  }),
  screenKey('overview', '1', 'overview'),
  screenKey('nodes', '2', 'nodes'),
  screenKey('services', '3', 'services'),
  screenKey('tasks', '4', 'all tasks, problems first'),
  screenKey('stacks', '5', 'stacks'),
  screenKey('swarm', '6', 'swarm settings'),
  screenKey('events', '7', 'events'),
  screenKey('matrix', '8', 'matrix of services and nodes'),
  screenKey('trends', '9', 'trends'),
  OPEN_CHECKS,
  key('logs', ['l'], 'logs of a service, task, stack or node, or of marked rows', {
    barLabel: 'logs',
    run: openLogs,
    isForPresent: true,
    isUseful: state => state.past === null && currentView(state).focus !== 'logs' && findLogSubject(state) !== null,
    command: {
      name: 'logs',
      aliases: ['log'],
      argument: ['service', 'task', 'stack'],
      description: 'logs of a service, task or stack',
      runOn: (state, { kind, id }) =>
        kind === 'service' || kind === 'task' || kind === 'stack'
          ? stay(push(state, { kind: 'logs', ref: { kind, id } }))
          : stay(state),
    },
  }),
  key('why', ['w'], "why it isn't running", {
    barLabel: 'why',
    menuLabel: 'explain why',
    run: state => stay(lacksLeader(state) ? requestRecoveryCard(state) : openWhyOrWorst(state)),
    whyNot: explainMissingTasks,
    isUseful: canExplain,
    isUrgent: isWhyUrgent,
    command: {
      name: 'why',
      argument: ['service', 'task', 'node'],
      description: "why a slot isn't running",
      runOn: (state, named) => stay(openWhyOf(state, named)),
    },
  }),
  key('lanes', ['t'], 'history of a service', {
    barLabel: 'history',
    run: state => stay(openLanes(state)),
    isUseful: state => isOnService(state) && hasOtherScreen(state, openLanes(state)),
    command: {
      name: 'time',
      aliases: ['lanes'],
      argument: ['service'],
      description: 'history of a service',
      runOn: (state, { id }) => stay(push(state, { kind: 'lanes', ref: { kind: 'service', id } })),
    },
  }),
  key('inspect', ['i'], 'show as YAML or JSON', {
    barLabel: 'YAML',
    menuLabel: 'show as YAML',
    run: state => stay(openInspect(state)),
    isUseful: state => hasData(state) && currentView(state).focus !== 'inspect' && findInspectedObject(state) !== null,
    command: {
      name: 'inspect',
      aliases: ['describe', 'yaml', 'in'],
      argument: INSPECTABLE_KINDS,
      description: 'an object as YAML or JSON',
      runOn: (state, { kind, id }) =>
        kind === 'stack' || kind === 'context'
          ? stay(state)
          : stay(push(state, { kind: 'inspect', ref: { kind, id } })),
    },
  }),
  key(
    'filter',
    ['/'],
    'filter a list: text, !text, node:w1 state:failed image:redis; search in logs and YAML; find an event in the past',
    { run: state => stay(openSearchOrFilter(leaveDetail(state))) },
  ),
  key('command', [':'], 'run a command: :nodes, :svc ping, :scale api 5, :drain w1', {
    run: state => stay(withNavigation(state, { prompt: { kind: 'command', text: '' } })),
  }),
  key('open', ['enter'], 'open the selected item', {
    barLabel: 'open',
    run: state => findEnterMeaning(state).run(state),
    isUseful: state => findEnterMeaning(state).isUseful,
    formatBarLabel: state => findEnterMeaning(state).label,
    isUrgent: state => findEnterMeaning(state).isUrgent === true,
  }),
  key('back', ['esc'], 'clear marks or filter, then go back', {
    barLabel: 'back',
    run: state => (isHome(state) ? leaveHome(state) : stay(goBack(state))),
    formatBarLabel: state => (clearView(state) === null ? 'back' : 'clear'),
    isUseful: state => !isHome(state) || leaveCopy(state) !== null,
  }),
  key('leave', ['q'], 'go back; on the first screen, quit', {
    run: state => leaveScreen(state) ?? (state.past?.live ? goToNow(state) : (leaveCopy(state) ?? quit(state))),
  }),
  key('quit', ['ctrl+c'], 'quit', {
    run: quit,
    command: { name: 'quit', aliases: ['q', 'q!', 'exit', 'ex'], description: 'quit' },
  }),
  key('next-panel', ['tab'], 'next panel', {
    barLabel: 'panel',
    run: state => stay(moveFocus(state, 1)),
    isUseful: state =>
      hasData(state) && (panelNames(currentView(state).screen).length > 1 || listScrollableDetails(state).length > 0),
  }),
  key('previous-panel', ['shift+tab'], 'previous panel', { run: state => stay(moveFocus(state, -1)) }),
  key('shorter-window', ['<'], 'shorter time span; after the shortest, follow the latest events', {
    run: state => stay(changeWindow(state, -1)),
  }),
  key('longer-window', ['>'], 'longer time span', { run: state => stay(changeWindow(state, 1)) }),
  key('measure', ['%'], 'measure CPU and memory on the overview (on/off); logs in to the nodes', {
    yieldsKeys: true,
    run: state => stay(switchMeasuring(state)),
    whyNot: explainReadOnlyPast,
    command: { name: 'measure', description: 'measure CPU and memory on the overview (on/off)' },
  }),
  key('rebalance', ['B'], 'rebalance tasks across nodes', { run: state => stay(openRebalance(state)) }),
  key('down', ['down', 'j'], 'down', { run: state => move(state, 'row', 1) }),
  key('up', ['up', 'k'], 'up', { run: state => move(state, 'row', -1) }),
  key('right', ['right', 'shift+right'], 'right, or to the panel on the right', {
    barLabel: 'next tab',
    run: state => moveSideways(state, 1),
    isUseful: state => findChecksTab(state) !== null,
  }),
  key('left', ['left', 'h', 'shift+left'], 'left, or to the panel on the left', {
    run: state => moveSideways(state, -1),
  }),
  key('page-down', ['pagedown', 'ctrl+f'], 'page down', { run: state => move(state, 'page', 1) }),
  key('page-up', ['pageup', 'ctrl+b'], 'page up', { run: state => move(state, 'page', -1) }),
  key('first', ['home', 'g'], 'first row', { run: state => move(state, 'end', -1) }),
  key('last', ['end', 'G'], 'last row', { run: state => move(state, 'end', 1) }),
  key('next-hit', ['n'], 'next search match', { run: state => goToHit(state, 1) }),
  key('previous-hit', ['N'], 'previous search match', { run: state => goToHit(state, -1) }),
  key('sort', ['o'], 'sort by next column', {
    barLabel: 'sort',
    run: state => stay(sortByNext(state)),
    isUseful: state => sortableColumns(focusedPanel(state)).length > 0 && countRows(state) > 1,
  }),
  key('flip-sort', ['O'], 'reverse the sort', {
    run: state => stay(flipSort(state)),
    isUseful: state => countRows(state) > 1,
  }),
  key('mark', ['space'], 'mark several rows, to act on all of them', {
    menuLabel: 'mark',
    run: state => stay(markSelected(state)),
    isUseful: state => countRows(state) > 0,
  }),
  key('copy', ['c'], 'copy the name or line; press again for the ID', {
    menuLabel: 'copy',
    run: copySelected,
    isUseful: state => copySelected(state).effects.length > 0,
  }),
  key('read-now', ['R', 'f5'], 'refresh', { run: refresh, whyNot: explainReadOnlyPast }),
  key('last-view', ['-'], 'previous screen', { run: state => stay(goToPreviousScreen(state)) }),
]

/** Repeats refused logins too. Without a working manager, a login on the terminal comes before all others. */
function refresh(state: State): Step {
  const logIn = canLogIn(state) ? [{ kind: 'log-in' } as const] : []
  if (logIn.length > 0 && state.swarm.polling.link.kind !== 'live') return { state, effects: logIn }
  const allowed: Step = { state: allowDoctorLogins(state), effects: [...logIn, { kind: 'allow-logins' }] }
  return [readNow, fetchNow, readNodesNow, repeatShownWhatIf].reduce(andThen, allowed)
}

function key(
  name: string,
  keys: readonly string[],
  description: string,
  more: Omit<Action, 'name' | 'keys' | 'description' | 'group'>,
): Action {
  return { name, keys, group: 'everywhere', description, ...more }
}

function screenKey(screen: string, digit: string, description: string): Action {
  return key(screen, [digit], description, { run: state => stay(goTo(state, { kind: screen })) })
}

const hasData = (state: State): boolean => state.swarm.reading !== null

const countRows = (state: State): number => rowIds(state, currentView(state).focus).length

const isOnService = (state: State): boolean =>
  activeKeyGroups(state).some(group => group === 'service' || group === 'task') && targetServices(state).length > 0

/** Whether `w` explains a problem of the selected item. The list of all tasks always offers it. */
function canExplain(state: State): boolean {
  if (lacksLeader(state)) return mayHaveLostQuorum(state)
  const isOnObject = activeKeyGroups(state).some(group => ['service', 'task', 'node', 'stack'].includes(group))
  if (!isOnObject || countRows(state) === 0) return false
  if (currentView(state).screen.kind !== 'tasks' && isHealthyTaskSelected(state)) return false
  return hasOtherScreen(state, openWhy(state))
}

/** `w` explains healthy tasks too. In the list of all tasks it stays first, so that the bar does not jump. */
function isWhyUrgent(state: State): boolean {
  const task = findSelectedTask(state)
  if (task === null || currentView(state).screen.kind === 'tasks' || findNodeProblemToExplain(state) !== null)
    return true
  return hasFailedOrWasLost(task) || (task.desired === 'running' && task.state !== 'running')
}

/** On the first screen, Esc leaves a copy, or stops tracking the last operation. In the past, it returns to the present. */
function leaveHome(state: State): Step {
  if (state.past === null) return leaveCopy(state) ?? stopTrackingLast(state)
  if (state.past.live !== null) return goToNow(state)
  return stay(notify(state, 'info', `This is a recording${keyHint(state, 'leave', key => `: ${key} quits`)}`))
}
