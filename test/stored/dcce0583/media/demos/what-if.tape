# One zone has two of the three managers, and the database needs the other one.
Output what-if.png
Set Scenario two-zones
Set Columns 84
Set Rows 30
Set FontSize 16

Sleep 3s
Type ":what-if" Enter
Wait+Screen /2 harmful/
