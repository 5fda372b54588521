# A swarm of real stacks, after the drain of the only node that may run its databases.
Output real-stacks.png
Set Scenario real-stacks
Set Columns 120
Set Rows 36

Type ":drain prod-db-fsn1-01"
Enter
Sleep 3s
Type "y"
Sleep 25s
