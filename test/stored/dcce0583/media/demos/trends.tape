# The trends after some minutes with updates, failed tasks and a lost node.
Output trends.png
Set Scenario quiet-day
Set Columns 120
Set Rows 36

Hide
Type "9"
Sleep 285s
Down
Show
Sleep 1s
