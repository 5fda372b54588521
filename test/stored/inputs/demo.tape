# Every word that a tape may have had.
Require swarmtop
Env PAGER "less"
Output demo.txt
Output demo.cast
Output demo.svg
Set Scenario test/stored/inputs/scenario.yaml
Set Seed 3
Set Speed 2
Set Columns 100
Set Rows 30
Set StartTime 2026-02-03T04:05:06Z
Set Theme dark
Set PlaybackSpeed 1.5
Set LoopOffset 60%
Set WindowBar Rings
Set TypingSpeed 40ms
Set WaitTimeout 20s
Set WaitPattern /[a-z]/
Set Shell bash
Set Width 1200
Set Height 600
Set FontFamily "Mono"
Set FontSize 22
Set LetterSpacing 1
Set LineHeight 1.2
Set Framerate 30
Set Padding 10
Set Margin 10
Set MarginFill "#000000"
Set BorderRadius 8
Set WindowBarSize 40
Set CursorBlink false

Source test/stored/inputs/opening.tape
Wait
Type ":nodes" Enter
Wait+Screen /w2/
Wait+Line@5s /\w+/
Down@100ms 3 Up
Space Space
Tab Shift+Tab
Right Left
PageDown PageUp End Home
Type "/" Type@20ms "wor" "k" Backspace Delete Escape
Screenshot nodes.txt
Screenshot nodes.svg
Copy "api"
Hide
Type ":" Paste Escape
Alt+x
Ctrl+F Ctrl+Alt+B
Show
Type ":events" Enter
Sleep 1500ms
Sleep 0.5
