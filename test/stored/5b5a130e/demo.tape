# Measurements, a shell, the form of a new service, and old images.
Output demo.txt
Output demo.cast
Set Scenario test/stored/5b5a130e/scenario.yaml
Set Seed 5
Set Columns 100
Set Rows 30

Type "4"
Wait+Screen /\/256M/
Screenshot tasks.txt
Type "x"
Sleep 1s
Type "ps" Enter
Sleep 1s
Screenshot shell.txt
Type "exit" Enter
Sleep 1s
Type "3n"
Sleep 1s
Type "redis:8" Enter
Sleep 2s
Type "y"
Sleep 15s
Type ":prune w1" Enter
Sleep 4s
Type "w1" Enter
Wait+Screen /3 images deleted/
