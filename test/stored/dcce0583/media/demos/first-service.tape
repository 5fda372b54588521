# A new service from a form, with its docker command.
Output first-service.svg
Set Scenario lifecycle
Set Columns 80
Set Rows 24
Set LoopOffset 45%

Sleep 1500ms
Type "n"
Sleep 1s
Type@100ms "nginx:1.29"
Tab
Type@100ms "web"
Tab
Type "3"
Tab
Type@100ms "8080:80"
Sleep 3s
Enter
Sleep 3s
Type "y"
Wait+Screen@60s /3\/3/
Sleep 3s
