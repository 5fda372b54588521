# What tasks use, a shell in one of them, and old images on a full disk.
Output inside-nodes.svg
Set Scenario full-disk
Set Columns 100
Set Rows 24

Type "4"
Sleep 4s
Down@400ms 2
Sleep 1s
Type "x"
Sleep 1s
Type "ps" Enter
Sleep 2s
Type "exit" Enter
Sleep 2s
Type ":doctor" Enter
Sleep 4s
Type ":prune node4" Enter
Sleep 4s
Type "node4" Enter
Wait+Screen /5 images deleted/
Sleep 3s
