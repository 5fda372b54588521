# A variable and a memory limit for a service. The question shows that the limit is too low.
Output edit-service.svg
Set Scenario real-stacks
Set Columns 80
Set Rows 24

Hide
Type ":services shop_checkout"
Enter
Sleep 1s
Show
Sleep 1s
Type "e"
Sleep 2s
Tab 2
Type "level"
Sleep 1s
Down
Sleep 1s
Type "debug"
Sleep 1s
Tab
Type@200ms "256M"
Sleep 2s
Enter
Wait+Screen@10s /above the new limit/
Sleep 6s
