# The first picture of the readme: a rolling update, a failure with its cause, a harmful drain and a harmless one.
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
Up 2
Sleep 1s
Show
Caption "A task fails: Problems names the cause, and w has the fixes"
Sleep 4s
Type "w"
Wait+Screen /Why: mailer/
Sleep 7s

Hide
Escape
Type "u"
Sleep 1s
Type "y"
Wait+Screen@60s /rolled back/
Left
Down 3
Sleep 1s
Show
Caption "d drains a node, but warns first: the database would stay down"
Sleep 2s
Type "d"
Wait+Screen /stays down/
Sleep 6s
Escape

Caption "The next node can be drained without harm"
Sleep 1s
Down
Sleep 1s
Type "d"
Sleep 4s
Type "y"
Wait+Screen@60s /tasks moved, now on/
Sleep 3s
