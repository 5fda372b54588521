# The first picture of the readme: a rolling update, a failure with its cause, and a drain with its plan.
Output first-screen.gif
Set Scenario first-screen.yaml
Set Columns 120
Set Rows 30
Set PlaybackSpeed 2
Set ShowKeys true

Hide
Down 4
Sleep 15s
Show

Caption "A rolling update goes through the slots, one by one"
Wait+Screen@60s /storefront update completed/
Sleep 1s

Hide
Wait+Screen@60s /mailer.\d failed/
Show
Caption "A task fails: w shows the cause"
Up@600ms 2
Sleep 2s
Type "w"
Wait+Screen /can't be executed/
Sleep 8s

Hide
Escape
Type "u"
Sleep 1s
Type "y"
Wait+Screen@60s /rolled back/
Sleep 1s
Show
Caption "d drains a node, and shows its plan first"
Left
Down@500ms 3
Type "d"
Sleep 2s
Type "?"
Sleep 7s
Type "y"
Wait+Screen@60s /tasks moved, now on/
Sleep 4s
