# Two of three managers die: nobody decides anything any more, what runs goes on, and the way back is on the screen.
Output quorum-lost.svg
Set Scenario shop.yaml
Set Columns 100
Set Rows 30

Shift+Tab
Sleep 2s

# The first one, m2: the swarm goes on, with nothing to spare.
Down
Sleep 500ms
Type "K"
Wait+Screen@30s /can lose 0/
Sleep 3s

# The second one, m1, which leads: it is said before what that means.
Up
Sleep 500ms
Type "K"
Sleep 4s
Type "y"

# A majority of the machines is off: no election can be won.
Wait+Screen@60s /No quorum/
Sleep 9s

# One of them is enough to decide again: Enter does what the card proposes.
Enter
Sleep 4s
Hide
Wait+Screen@60s /★ m3/
Show
Sleep 6s
