# The machine of the leader dies. The two managers that are left elect another one, and nothing that runs notices.
Output media/leader-killed.svg
Set Scenario media/shop.yaml
Set Columns 100
Set Rows 27

# On the first screen, the nodes in front.
Shift+Tab
Sleep 3s

# m1 leads, and is selected: kill its machine.
Type "K"
Wait+Screen /electing a leader/
Sleep 2s
Wait+Screen@30s /m[23] .* Leader/
Sleep 6s

# It comes back, as one of the others.
Type "S"
Wait+Screen@30s /3 of 3 managers/
Sleep 5s
