# What a drain would move is computed before it is done; what would find no place is a reason not to.
Output drain-plan.svg
Set Scenario shop.yaml
Set Columns 100
Set Rows 27

Type "2"
Sleep 2s

# w1 has a database that may run nowhere else.
Down@400ms 3
Sleep 500ms
Type "d"
Sleep 7s
Escape
Sleep 1s

# w2 can be spared.
Down
Sleep 500ms
Type "d"
Sleep 3s
Type "?"
Sleep 4s
Type "y"
Wait+Screen@60s /tasks moved, now on/
Sleep 3s

# And it is given tasks again.
Type "a"
Sleep 3s
Type "y"
Sleep 4s
