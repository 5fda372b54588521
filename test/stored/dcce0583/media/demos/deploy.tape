# The plan of a deploy is the question. Render this tape in its own folder, where :deploy finds the stack files.
Output deploy.svg
Set Scenario deploy-swarm.yaml
Set Columns 100
Set Rows 27
Set LoopOffset 70%

Hide
Sleep 1s
Type ":deploy shop deploy-before.yml"
Enter
Sleep 1s
Type "y"
Wait+Screen@60s /run as planned/
Sleep 10m
Type "3"
Show

Sleep 1500ms
Type ":deploy shop stack.yml"
Sleep 500ms
Enter
Sleep 3s
Type "?"
Sleep 7s
