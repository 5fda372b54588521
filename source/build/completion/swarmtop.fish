# Completion of swarmtop's commands, options and files in fish.
# fish loads this file at the first Tab if it is written here:
#   swarmtop completion fish > ~/.config/fish/completions/swarmtop.fish

# The command with its operands; "dashboard" without one.
function __swarmtop_given
    set -l words (commandline -opc)
    set -e words[1]
    set -l given
    set -l flag ''
    for word in $words
        if test -n "$flag"; and not string match -q -- '-*' $word
            if test $flag != --simulate; or not contains -- $word @COMMANDS@
                set flag ''
                continue
            end
        end
        set flag ''
        switch $word
            case @VALUE_FLAGS@
                set flag $word
            case '-*'
            case '*'
                set -a given $word
        end
    end
    set -q given[1]; or set given dashboard
    string join -- \n $given
end

function __swarmtop_uses
    set -l given (__swarmtop_given)
    contains -- $given[1] $argv
end

function __swarmtop_operand -a command index
    set -l given (__swarmtop_given)
    test "$given[1]" = $command; and test (count $given) -eq $index
end

# The commands that fail without --listen, after their last operand.
function __swarmtop_needs_listen
    string match -q -- '--listen*' (commandline -opc); and return 1
    set -l given (__swarmtop_given)
    string match -q -r -- '^(simulate .|machine (list$|\w+ .))' "$given"
end

# Folders, and files with these endings. The tab begins an empty description: without it, fish shows that of the option.
function __swarmtop_files
    set -l value (commandline -ct | string replace -r -- '^(--[\w-]+=|-o)' '')
    for path in (complete -C "__swarmtop_none $value")
        set -l name (string split -f 1 \t -- $path)
        if string match -q -- '*/' $name
            echo $name\t
            continue
        end
        for ending in $argv
            string match -q -- "*$ending" $name; and echo $name\t; and break
        end
    end
end

function __swarmtop_commands
    @COMMAND_LINES@
end

function __swarmtop_topics
    @TOPIC_LINES@
end

function __swarmtop_actions
    @ACTION_LINES@
end

function __swarmtop_scenarios
    @SCENARIO_LINES@
    @SCENARIO_FILES@
end

function __swarmtop_contexts
    command swarmtop completion contexts 2>/dev/null
end

# The control socket of a simulation is no engine.
function __swarmtop_engines
    set -l value (commandline -ct | string replace -r -- '^(--host=|-H)' '')
    if not string match -q -- 'unix://*' $value
        printf '%s\n' @SCHEMES@
        return
    end
    for path in (string replace -- unix:// '' $value)*
        test -d $path; and echo unix://$path/
        test -S $path; and not string match -q -- '*/control.sock' $path; and echo unix://$path
    end
end

# The machines in the folder of --listen, or else of the simulations here and one folder below.
function __swarmtop_machines
    set -l words (commandline -opc)
    contains list $words; and return
    set -l folders (string replace -f -r -- '^--listen=' '' $words)
    set -l at (contains -i -- --listen $words); and set folders $words[(math $at + 1)]
    set folders (string replace -r -- '^~/' "$HOME/" $folders)
    set -q folders[1]; or set folders . ./*/
    for folder in $folders
        test -S $folder/control.sock; or continue
        for socket in $folder/*.sock
            # Another user could create a file with a name that the shell would run.
            string replace -f -r -- '.*/([\w-][\w.-]*)\.sock$' '$1' $socket | string match -v control
        end
    end
end

complete -c swarmtop -f
@COMPLETIONS@
complete -c swarmtop -n __swarmtop_needs_listen -a --listen
