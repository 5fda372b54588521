# One command upgrades and reboots the nodes of a zone. A simulation only shows the commands.
Output upgrade-nodes.svg
Set Scenario shop.yaml
Set Columns 104
Set Rows 27

Hide
Type "2"
Type ":maintenance zone=c --reboot -- @upgrade"
Show
Sleep 3s
Enter
Sleep 6s
Enter
Wait+Screen@60s /monitoring left/
Sleep 1s

Hide
Wait+Screen@60s /Go on with 1 more node/
Show
Sleep 4s
Enter
Wait+Screen@60s /rebooting/
Sleep 2s

Hide
Wait+Screen@120s /Finished: 2 nodes/
Show
Sleep 4s
