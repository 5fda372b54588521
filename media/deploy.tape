# The plan of a deploy is the question. After the answer, the dashboard follows the services until all run.
Output media/deploy.svg
Set Scenario media/deploy-swarm.yaml
Set Columns 100
Set Rows 27
Set LoopOffset 25%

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
Sleep 3s

# With --prune, the mailer is removed. A removal needs the name of the stack.
Ctrl+P
Sleep 6s
Type@150ms "shop"
Sleep 500ms
Enter
Wait+Screen@90s /4 services run as planned/
Sleep 4s
