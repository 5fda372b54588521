# The first picture of the readme: a rolling update, a failure with its cause, and a drain with its plan.
Output first-screen.gif
Set Scenario first-screen.yaml
Set Columns 120
Set Rows 30
Set ShowKeys true

Hide
Down 4
Sleep 25s
Show

Caption "A rolling update goes through the slots, one by one"
Wait+Screen@60s /storefront update completed/
Sleep 1s

Hide
Wait+Screen@60s /mailer.\d failed/
Show
Caption "A task fails: w shows the cause"
Up@300ms 2
Sleep 1200ms
Type "w"
Wait+Screen /can't be executed/
Sleep 4500ms

Hide
Escape
Type "u"
Sleep 1s
Type "y"
Wait+Screen@60s /rolled back/
Sleep 1s
Show
Caption "d drains a node, and shows its plan first"
Shift+Tab
Down@250ms 3
Type "d"
Sleep 1s
Type "?"
Sleep 3500ms
Type "y"
Wait+Screen@60s /tasks moved, now on/
Sleep 1500ms
