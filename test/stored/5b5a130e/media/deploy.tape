# The plan of a deploy is the question.
Output media/deploy.svg
Set Scenario media/deploy-swarm.yaml
Set Columns 100
Set Rows 27
Set LoopOffset 70%

Hide
Sleep 1s
Type ":deploy shop media/deploy-before.yml"
Enter
Sleep 1s
Type "y"
Wait+Screen@60s /run as planned/
Sleep 10m
Type "3"
Show

Sleep 1500ms
Type ":deploy shop media/stack.yml"
Sleep 500ms
Enter
Sleep 3s
Type "?"
Sleep 7s
