# All tasks run, but three nodes have a fault in the overlay network.
Output check-network.png
Set Scenario split-network
Set Columns 84
Set Rows 38
Set FontSize 16

Type ":check-network --traffic" Enter
Sleep 1s
Type "y"
Sleep 60s
Wait+Screen /Result: 3 faults/
