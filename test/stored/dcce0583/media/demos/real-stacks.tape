# A swarm of real stacks during a rolling update.
Output real-stacks.png
Set Scenario real-stacks
Set Columns 120
Set Rows 36

Sleep 100s
