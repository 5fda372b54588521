# The machine of the leader dies. The two managers that are left elect another one, and nothing that runs notices.
Output leader-killed.svg
Set Scenario shop.yaml
Set Columns 100
Set Rows 27

# On the first screen, the nodes in front.
Shift+Tab
Sleep 3s

# m1 leads, and is selected: kill its machine.
Type "K"
Wait+Screen /electing a leader/
Sleep 2s
Wait+Screen@30s /★ m[23]/
Sleep 6s

# It comes back, as one of the others.
Type "S"
Wait+Screen@30s /can lose 1/
Sleep 5s
